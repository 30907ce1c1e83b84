package io.synod.register;

/** Whether an acceptor persists its promises and votes. */
public enum AcceptorKind {
  /** Figure 12, crash-recovery: promises and votes are on disk before they are sent. */
  STABLE,
  /**
   * Figure 5, crash-stop: memory only. An acceptor that has crashed never answers again under this
   * incarnation.
   */
  VOLATILE
}
