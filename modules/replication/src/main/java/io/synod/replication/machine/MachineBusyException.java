package io.synod.replication.machine;

/** The state machine has not reached a call within the request time-out, or has not returned. */
public final class MachineBusyException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  MachineBusyException(String message) {
    super(message);
  }
}
