package io.synod.testkit.oracle.layer;

import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ReplicaState;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.LeaderHistory;
import java.util.List;

/**
 * Weak leader election: eventually all running nodes trust the same running node. Checked a limited
 * time after all faults have ended.
 */
public final class EventuallyOneLeader extends Oracle {
  private final LeaderHistory leaders;

  /** Reports to {@code reporter} what {@code leaders} show. */
  public EventuallyOneLeader(ViolationReporter reporter, LeaderHistory leaders) {
    super(reporter);
    this.leaders = leaders;
  }

  @Override
  public boolean settled() {
    return leaders.agreed().isPresent();
  }

  @Override
  public void ended(List<ReplicaState> replicas) {
    if (!settled()) {
      violated("all faults have ended, and all nodes had time to agree", leaders.toString());
    }
  }
}
