package io.synod.testkit.oracle;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The answer of a state machine to a command; a rejection is an answer, too. */
public record AppliedResult(byte[] bytes, boolean rejected) {
  private static final String REJECTED = "rejected: ";

  /** What a real node would report for these {@link #bytes}. */
  public static Outcome outcome(InstanceId instance, byte[] bytes) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    return !text.startsWith(REJECTED) ? new Outcome.Applied(instance, bytes) : new Outcome.Rejected(
        Outcome.Rejected.Reason.STATE_MACHINE, text.substring(REJECTED.length()));
  }

  /** Calls {@code apply}; every exception except a rejection passes through. */
  public static AppliedResult of(
      StateMachine machine, StateMachine.Context context, ByteBuffer command) {
    try {
      return new AppliedResult(machine.apply(context, command), false);
    } catch (CommandRejectedException e) {
      byte[] reason = (REJECTED + e.getMessage()).getBytes(StandardCharsets.UTF_8);
      return new AppliedResult(reason, true);
    } finally {
      machine.endOfBatch(context); // the oracles take snapshots after any command
    }
  }
}
