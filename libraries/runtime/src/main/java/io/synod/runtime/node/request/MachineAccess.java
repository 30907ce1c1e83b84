package io.synod.runtime.node.request;

import io.synod.api.node.ProcessCounts;
import io.synod.api.node.Traffic;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.runtime.node.monitor.Measurements;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What commands and reads need besides the context of all requests.
 *
 * @param machine for the loop only
 * @param outage says on the loop why commands cannot be decided now
 * @param freesSpace says on the loop whether a full disk takes that command
 */
public record MachineAccess(
    RequestContext requests, ReplicatedStateMachine machine, Supplier<Optional<String>> outage,
    Predicate<byte[]> freesSpace, Measurements measurements, ProcessCounts counts) {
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
