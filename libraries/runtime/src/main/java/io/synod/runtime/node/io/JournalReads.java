package io.synod.runtime.node.io;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.api.transport.MessageCodec;
import io.synod.codec.KryoCodec;
import io.synod.node.JournalValues;
import io.synod.serving.LoopTask;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Reads the journal of a running node on the thread of its store. Loop thread only. */
final class JournalReads implements JournalValues.Worker {
  private final Journal.Reader reader;
  private final Executor thread;
  private final Consumer<LoopTask> poster;
  private int pending;

  /** {@code thread} runs its tasks in order, and ends before the journal is closed. */
  JournalReads(Journal.Reader reader, Executor thread, Consumer<LoopTask> poster) {
    this.reader = reader;
    this.thread = thread;
    this.poster = poster;
  }

  @Override
  public void submit(JournalValues.Work work) {
    pending++;
    thread.execute(() -> finish(outcome(work)));
  }

  /** Runs a deletion once the reads so far have ended, because they may need its records. */
  void afterReads(LoopTask deletion) throws StorageException {
    if (pending == 0) {
      deletion.run();
    } else {
      pending++;
      thread.execute(() -> finish(deletion));
    }
  }

  private void finish(LoopTask result) {
    poster.accept(() -> {
      pending--;
      result.run();
    });
  }

  private LoopTask outcome(JournalValues.Work work) {
    try {
      KryoCodec codec = new KryoCodec(); // that of the loop is not thread-safe
      return work.run((first, last, visitor) -> reader.read(first, last, (position, bytes) -> {
        try {
          visitor.accept(codec.decodeRecord(bytes));
        } catch (MessageCodec.MalformedException e) {
          throw new StorageException("the record at position " + position + " is malformed ("
              + e.getMessage() + "); a plugin that changes the bytes of records must undo that in"
              + " Journal.reader(), too", e);
        }
      }))::run;
    } catch (StorageException | RuntimeException | Error e) {
      return () -> {
        throw new StorageException("the commands that wait for the state machine cannot be read"
            + " from the journal: " + e.getMessage() + ". Start the node again, which checks its"
            + " files", e);
      };
    }
  }
}
