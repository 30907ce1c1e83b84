package io.synod.api.replication;

/**
 * The {@link StateMachine.Extras} of a state machine that can judge most commands without its
 * state. These need not wait for its thread before they enter the log.
 */
public interface Preadmission {
  /** Whether it speaks for that machine, and not for one that a decorator hides. */
  boolean isFor(StateMachine machine);
  /**
   * True only if {@link StateMachine#admit} returns these bytes, whatever the state. Any thread.
   */
  boolean admitsUnchanged(byte[] command);
}
