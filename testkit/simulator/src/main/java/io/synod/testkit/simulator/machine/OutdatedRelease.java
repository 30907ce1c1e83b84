package io.synod.testkit.simulator.machine;

/**
 * The state machine stops as the manual says, because it has joined with an earlier release than
 * the active one. That is no violation: the operator starts it again with the new release.
 */
public final class OutdatedRelease extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public OutdatedRelease(Throwable cause) {
    super(cause);
  }
}
