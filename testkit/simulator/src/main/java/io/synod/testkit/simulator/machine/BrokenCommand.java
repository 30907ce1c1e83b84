package io.synod.testkit.simulator.machine;

/**
 * The exception of every replica's state machine at a command that the operator must have skipped.
 */
public final class BrokenCommand extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  BrokenCommand() {
    super("a command that no replica can apply");
  }
}
