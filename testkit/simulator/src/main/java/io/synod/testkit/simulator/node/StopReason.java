package io.synod.testkit.simulator.node;

/** The reason why a node is down, as its operator sees it. */
public enum StopReason {
  /** It has crashed. The operator starts it again. */
  CRASHED,
  /** Its disk has refused a write, a force or a read. The operator starts it again. */
  STORAGE_FAILED,
  /** It does not start, because the content of its disk is damaged. */
  DAMAGED,
  /**
   * Its state machine cannot apply a command. The operator starts it with the order to skip the
   * command.
   */
  CANNOT_APPLY,
  /** Its peers know another store under its id. */
  REFUSED,
  /** Its peers know a later state of its store. */
  OLD_COPY
}
