package io.synod.testkit.simulator.machine;

/** The state machine under test threw an exception; its node cannot continue. */
public final class MachineFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** {@code during} names the method that was called. */
  MachineFailure(String during, Throwable thrown) {
    super(during, thrown);
  }
}
