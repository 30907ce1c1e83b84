package io.synod.files;

import io.synod.api.effect.AppliedValue;
import io.synod.api.effect.LogArchive;
import io.synod.api.model.InstanceId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** {@link LogFiles} as the loop uses them: collects values, and lets a worker write and read. */
public final class QueuedArchive implements LogArchive {
  private static final long PIECE_BYTES = 256 << 10;

  /** Work on the files. The result runs on the loop. */
  public interface Work {
    Runnable run() throws IOException;
  }

  /** Runs work in the order of the calls. A failure stops the node. */
  public interface Worker {
    /** The work holds so many bytes of memory until it is done. */
    void submit(long bytes, Work work);

    /** Values are passed on when so many bytes have collected, or earlier. */
    default long memory() {
      return PIECE_BYTES;
    }
  }

  private final LogFiles files;
  private final Worker worker;
  private List<AppliedValue> collected = new ArrayList<>();
  private long collectedBytes;
  private InstanceId first;
  private InstanceId last;
  private Optional<InstanceId> needless = Optional.empty();

  public QueuedArchive(LogFiles files, Worker worker) {
    this.files = files;
    this.worker = worker;
    this.first = InstanceId.of(files.first());
    this.last = InstanceId.of(files.last());
  }

  @Override
  public InstanceId first() {
    return first;
  }

  @Override
  public InstanceId last() {
    return last;
  }

  @Override
  public void keepAfter(InstanceId instance) {
    needless = Optional.of(instance);
  }

  @Override
  public void append(AppliedValue applied) {
    if (!applied.instance().equals(last.next())) {
      collected.clear();
      first = applied.instance();
    }
    last = applied.instance();
    collected.add(applied);
    collectedBytes += applied.size();
    if (collectedBytes >= Math.min(PIECE_BYTES, worker.memory())) {
      flush();
    }
  }

  /** Writes what has collected, and deletes old files if that is due. */
  public void flush() {
    afterWriting(() -> () -> {});
  }

  @Override
  public void read(InstanceId from, int maxBytes, Consumer<List<AppliedValue>> then) {
    afterWriting(() -> {
      List<AppliedValue> found = files.read(from.number(), maxBytes);
      return () -> then.accept(found);
    });
  }

  @Override
  public void sync(Runnable then) {
    afterWriting(() -> {
      files.force();
      return then;
    });
  }

  /** The worker runs {@code durable} when all values so far are on disk. */
  public void force(Runnable durable) {
    afterWriting(() -> {
      files.force();
      durable.run();
      return () -> {};
    });
  }

  private void afterWriting(Work work) {
    List<AppliedValue> values = collected;
    InstanceId deletable = needless.orElse(last);
    collected = new ArrayList<>();
    worker.submit(collectedBytes, () -> {
      files.trim(deletable);
      if (!values.isEmpty()) {
        files.append(values);
      }
      Runnable result = work.run();
      InstanceId oldest = InstanceId.of(files.first());
      return () -> {
        first = InstanceId.max(first, oldest);
        result.run();
      };
    });
    collectedBytes = 0;
  }
}
