package io.synod.testkit.simulator.node;

import io.synod.api.storage.SnapshotContent;
import io.synod.serving.LoopTask;
import io.synod.serving.snapshot.NewSnapshot;
import io.synod.serving.snapshot.SnapshotWorkers;
import io.synod.testkit.simulator.disk.CorruptionFoundException;
import io.synod.testkit.simulator.disk.DiskFaultException;
import io.synod.testkit.simulator.world.CrashSignal;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * What the threads for snapshots and log files are in a process: their tasks run later, as turns of
 * the node. So the state changes before a snapshot is written, and an inconsistent view is found.
 */
final class BackgroundWork implements SnapshotWorkers {
  private static final int STEP_BYTES = 1 << 14;
  private static final int SLOW_ONE_IN = 16;
  private static final long SLOW_STEP = 30 * EventSimulator.MILLI;

  private final SnapshotDriver.Site site;
  private final Deque<Runnable> queued = new ArrayDeque<>();

  /** The snapshot code catches everything, but must not clean up after a crash. */
  private Optional<CrashSignal> crash = Optional.empty();

  BackgroundWork(SnapshotDriver.Site site) {
    this.site = site;
  }

  void crashPoint() {
    endIfCrashed();
    try {
      site.crashPoint().run();
    } catch (CrashSignal planned) {
      crash = Optional.of(planned);
      throw planned;
    }
  }

  private void endIfCrashed() {
    if (crash.isPresent()) {
      throw crash.get();
    }
  }

  @Override
  public void atStore(Runnable task) {
    queued.add(task);
    inBackground(() -> {
      if (queued.remove(task)) {
        task.run();
      }
    });
  }

  @Override
  public <T> T awaitStore(Callable<T> task) throws ExecutionException {
    for (endIfCrashed(); !queued.isEmpty(); endIfCrashed()) {
      queued.poll().run();
    }
    try {
      return task.call();
    } catch (Exception e) {
      throw new ExecutionException(e);
    }
  }

  /** The log files are forced before the first step, so no step blocks. */
  @Override
  public void write(NewSnapshot snapshot) {
    SeededRandom random = site.random();
    long computing = random.nextInt(SLOW_ONE_IN) == 0 ? random.exponential(SLOW_STEP) : 0;
    after(site.disk().background(STEP_BYTES) + computing, () -> {
      if (snapshot.step()) {
        write(snapshot);
      }
    });
  }

  @Override
  public void hash(SnapshotContent content, Consumer<String> then, Consumer<Throwable> failed) {
    inBackground(() -> SnapshotWorkers.hashed(content, then, failed).run());
  }

  @Override
  public void post(LoopTask result) {
    after(0, result::run);
  }

  interface Task {
    void run() throws IOException;
  }

  void inBackground(Task task) {
    after(site.disk().background(0), task);
  }

  private void after(long delay, Task task) {
    site.later().run(delay, () -> now(task));
  }

  /** An injected fault stops the node. Any other failure of the store is one of the code. */
  void now(Task task) {
    try {
      task.run();
      endIfCrashed();
    } catch (IOException | UncheckedIOException | IllegalStateException e) {
      endIfCrashed();
      throw injected(e).<RuntimeException>map(UncheckedIOException::new).orElseGet(() ->
          e instanceof IllegalStateException own ? own
              : new IllegalStateException(e.getMessage(), e));
    }
  }

  private Optional<IOException> injected(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof CorruptionFoundException || cause instanceof DiskFaultException) {
        return Optional.of((IOException) cause);
      }
    }
    return Optional.empty();
  }
}
