package io.synod.node.store;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.effect.Snapshots;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.StoreMark;
import io.synod.api.model.StoreStart;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;

/** What this node's store holds, as its layers show it. */
record StoreContents(
    NodeId self, ConfigurationSource configurations, LocalAcceptor acceptor,
    TotalOrderBroadcast broadcast, Snapshots snapshots) {
  /** Whether it has no vote, no later era, no log and no snapshot. */
  boolean isBlank() {
    return !acceptor.isVoter() && configurations.active().equals(Era.ZERO)
        && broadcast.decided().equals(InstanceId.NONE) && snapshots.newest().isEmpty();
  }

  /** Only what the store can never lose again; an auxiliary deletes votes and keeps no log. */
  StoreMark mark(StoreStart start) {
    boolean auxiliary = configurations.activeConfiguration().isAuxiliary(self);
    return new StoreMark(start, acceptor.promised(),
        auxiliary ? InstanceId.NONE : lastVoteAfter(broadcast.decided()));
  }

  /** Whether it lacks a promise, a vote or a decision that the mark shows. */
  boolean lacks(StoreMark mark) {
    return acceptor.promised().before(mark.promised()) || knownUpTo().before(mark.knownUpTo());
  }

  /**
   * The last instance up to which the store has a vote or a decision for each instance, starting
   * with its first vote.
   */
  private InstanceId knownUpTo() {
    InstanceId low = acceptor.currentBallot().map(Phase1c::firstUndecided).orElse(InstanceId.FIRST);
    return lastVoteAfter(InstanceId.max(broadcast.decided(), low.plus(-1)));
  }

  private InstanceId lastVoteAfter(InstanceId known) {
    InstanceId last = known;
    while (acceptor.vote(last.next()) != null) {
      last = last.next();
    }
    return last;
  }
}
