package io.synod.api.replication;

import io.synod.api.MayGrow;
import io.synod.api.model.InstanceId;

/** The result of a command, as far as the client can know it. */
public sealed interface Outcome {
  /**
   * The command took effect exactly once, at {@code instance}. Later releases may add components.
   */
  @MayGrow
  record Applied(InstanceId instance, byte[] result) implements Outcome {}

  /**
   * The command took effect exactly once, at {@code instance}, but its result is not available: it
   * was larger than a limit, or it was deleted because too many results were kept.
   *
   * <p>Later releases may add components.
   */
  @MayGrow
  record ResultDropped(InstanceId instance, String detail) implements Outcome {}

  /**
   * The command did not take effect and will not; the client may try again. Later releases may add
   * components.
   */
  @MayGrow
  record Rejected(Reason reason, String detail) implements Outcome {
    /** The reason for the rejection. */
    public enum Reason {
      /** Too many commands are waiting already. */
      OVERLOADED,
      /** The command is larger than the limit, or clients may not submit it: see the detail. */
      TOO_LARGE,
      /** No leader or no quorum can be reached. */
      UNAVAILABLE,
      /** The node or client is closed, or the leadership of {@code Node.asLeader} has ended. */
      CLOSED,
      /**
       * The state machine threw a {@link CommandRejectedException}; the detail of the outcome is
       * its reason.
       */
      STATE_MACHINE,
      /**
       * The state machine could not apply the command, and an operator told all replicas to skip
       * it.
       */
      SKIPPED
    }
  }

  /** The command may or may not take effect, now or later. Later releases may add components. */
  @MayGrow
  record Indeterminate(String detail) implements Outcome {}
}
