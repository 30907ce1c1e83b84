package io.synod.replication.machine;

import java.util.function.LongSupplier;

/** A state machine that runs only when the test says so. */
public final class SteppedRunner implements MachineRunner {
  private final LongSupplier clock;
  private Work work;
  private Slice slice;

  public SteppedRunner(LongSupplier clock) {
    this.clock = clock;
  }

  @Override
  public void start(Work next) {
    work = next;
    slice = work.begin();
  }

  boolean isAwaited() {
    return work.isAwaited();
  }

  /** Runs one slice. */
  @Override
  public void await() {
    work.end(slice.run(clock, () -> false));
  }
}
