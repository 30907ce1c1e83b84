package io.synod.testkit.oracle;

import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.StateMachine;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The answer of a state machine to a command; a rejection is an answer, too. */
public record AppliedResult(byte[] bytes, boolean rejected) {
  /** Calls {@code apply}; every exception except a rejection passes through. */
  public static AppliedResult of(
      StateMachine machine, StateMachine.Context context, ByteBuffer command) {
    try {
      return new AppliedResult(machine.apply(context, command), false);
    } catch (CommandRejectedException e) {
      byte[] reason = ("rejected: " + e.getMessage()).getBytes(StandardCharsets.UTF_8);
      return new AppliedResult(reason, true);
    } finally {
      machine.endOfBatch(context); // the oracles take snapshots after any command
    }
  }
}
