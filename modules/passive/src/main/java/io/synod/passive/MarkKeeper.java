package io.synod.passive;

import io.synod.api.message.Message;
import io.synod.api.message.StoreCheckMessage.Mark;
import io.synod.api.message.StoreCheckMessage.RequestMark;
import io.synod.api.message.StoreCheckMessage.StartRecorded;
import io.synod.api.model.NodeId;
import io.synod.api.model.StoreMark;
import io.synod.api.passive.ProcessNote;
import io.synod.api.plugin.NodeContext;
import io.synod.api.storage.StorageException;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Schedule;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Keeps the mark of this process's store in its {@link ProcessNote} at a passive acceptor. These
 * messages never leave the process:
 * <pre>
 * node --- RequestMark ------------&gt; keeper --- Mark (what the note says) ---&gt;
 * node --- Mark (what is on disk) -&gt; keeper --- StartRecorded ---------------&gt;
 * </pre>
 * If nothing else is written for a while, it writes the note again: that a store can be read does
 * not show that it could vote. Not thread-safe; the thread of the proxy uses it.
 */
public final class MarkKeeper {
  private static final long PROBE_NANOS = 2 * Schedule.RENEW_MARKS.nanos();

  private final NodeContext node;
  private final NodeId passive;
  private final Consumer<Message> answers;
  private final Runnable writeStep;
  /** The content of the note; empty until it is read after an opening. */
  private Optional<StoreMarks> marks = Optional.empty();
  private Optional<RequestMark> request = Optional.empty();
  private Optional<StoreMark> wanted = Optional.empty();
  /** Whether the node has been told what the note says since the store was opened. */
  private boolean told;
  /** The time of the last write to the store; empty if it has just been written. */
  private Optional<Long> writtenAt = Optional.empty();
  private Optional<Failure> failure = Optional.empty();

  /** The note could not be used. Each failure closes the store, so the pauses grow. */
  private record Failure(long at, long pause) {}

  /** {@code writeStep} requests a step that writes, for a store without notes. */
  MarkKeeper(NodeContext node, NodeId passive, Consumer<Message> answers, Runnable writeStep) {
    this.node = node;
    this.passive = passive;
    this.answers = answers;
    this.writeStep = writeStep;
  }

  /** A write of an earlier opening may have changed the note. The node repeats its messages. */
  void opened() {
    marks = Optional.empty();
    wanted = Optional.empty();
    told = false;
  }

  void onMessage(Message message) {
    if (message instanceof RequestMark asked) {
      request = Optional.of(asked);
    } else if (message instanceof Mark own && told) {
      wanted = Optional.of(own.known());
    }
  }

  /** A step has written to the store. */
  void stepWritten() {
    writtenAt = Optional.empty();
  }

  /** Whether the note has failed, and has not been written since. */
  public boolean isFailing() {
    return failure.isPresent();
  }

  /** Whether {@link #serve} has something to do. To be called often; {@code now} is in nanos. */
  public boolean isDue(long now) {
    if (writtenAt.isEmpty()) {
      writtenAt = Optional.of(now);
    }
    return failure.map(last -> now - last.at() >= last.pause())
        .orElse(request.isPresent() || wanted.isPresent() || needsProbe(now));
  }

  private boolean needsProbe(long now) {
    return failure.isPresent() || writtenAt.filter(at -> now - at >= PROBE_NANOS).isPresent();
  }

  /**
   * Reads and writes the note of the open store as far as needed, and answers the node. A store
   * without notes knows no mark, and records none.
   */
  public void serve(Optional<ProcessNote> note, long now) throws StorageException {
    if (note.isPresent()) {
      try {
        use(note.get(), now);
      } catch (StorageException | RuntimeException e) {
        failure = Optional.of(new Failure(
            now, failure.map(last -> Math.min(2 * last.pause(), Durations.SELDOM))
                .orElse(Durations.COSTLY_RESEND)));
        throw e;
      }
    } else if (needsProbe(now)) {
      writeStep.run();
      written(now);
    }
    request.ifPresent(asked -> {
      told = note.isPresent();
      answers.accept(new Mark(asked.question(), marks.orElse(StoreMarks.NONE).of(asked.store())));
    });
    request = Optional.empty();
  }

  private void use(ProcessNote note, long now) throws StorageException {
    StoreMarks found = marks.isPresent() ? marks.get() : read(note);
    if (wanted.isPresent() || needsProbe(now)) {
      StoreMarks before = found;
      found = wanted.map(mark -> before.with(node.incarnation(), mark)).orElse(before).next();
      note.write(found.encode());
      written(now);
      wanted.ifPresent(mark -> answers.accept(new StartRecorded(node.incarnation(), mark.start())));
      wanted = Optional.empty();
    }
    marks = Optional.of(found);
  }

  private void written(long now) {
    writtenAt = Optional.of(now);
    failure = Optional.empty();
  }

  private StoreMarks read(ProcessNote note) throws StorageException {
    Optional<byte[]> bytes = note.read();
    if (bytes.isEmpty()) {
      return StoreMarks.NONE;
    }
    Optional<StoreMarks> found = StoreMarks.decode(bytes.get());
    if (found.isEmpty()) {
      node.log().warn("the note of " + node.self() + " at " + passive + " is damaged: it counts as"
          + " missing, and will be written again");
    }
    return found.orElse(StoreMarks.NONE);
  }
}
