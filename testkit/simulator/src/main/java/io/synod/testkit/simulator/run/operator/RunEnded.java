package io.synod.testkit.simulator.run.operator;

/** Leaves the steps of an operator, because the run has found a violation or has lost data. */
public final class RunEnded extends RuntimeException {
  private static final long serialVersionUID = 1;

  RunEnded() {
    super(null, null, false, false);
  }
}
