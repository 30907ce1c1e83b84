package io.synod.runtime.node.request;

import io.synod.api.node.ProcessCounts;
import io.synod.api.node.Traffic;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.runtime.node.monitor.MachineExtras;
import io.synod.runtime.node.monitor.Measurements;
import io.synod.serving.space.CommandCheck;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What commands and reads need besides the context of all requests.
 *
 * @param machine for the loop only
 * @param outage says on the loop why commands cannot be decided now
 * @param check for the loop only
 */
public record MachineAccess(
    RequestContext requests, ReplicatedStateMachine machine, Supplier<Optional<String>> outage,
    CommandCheck check, MachineExtras extras, Measurements measurements, ProcessCounts counts) {
  /** Counts the answer to a local call, and returns it. Any thread. */
  public Outcome counted(Outcome outcome) {
    counts.countLocal(Traffic.Answer.of(outcome));
    return outcome;
  }

  /** The same for a read. */
  public ReadOutcome counted(ReadOutcome outcome) {
    counts.countLocal(Traffic.Answer.of(outcome));
    return outcome;
  }
}
