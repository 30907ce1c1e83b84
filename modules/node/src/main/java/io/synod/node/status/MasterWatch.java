package io.synod.node.status;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.reconfig.ConfigurationSource.StoreHistory;
import io.synod.api.register.LocalAcceptor;
import io.synod.node.finding.Concerns;
import io.synod.node.store.StoreChecks;
import java.util.List;
import java.util.Optional;

/**
 * Connects the node to the checks of the configuration master: tells them what the store has seen,
 * and reports their result. Loop thread only.
 */
final class MasterWatch {
  private static final String OVER = "the configuration master can be used again";

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final LocalAcceptor acceptor;
  private final WeakLeaderElection election;
  private final TotalOrderBroadcast broadcast;
  private final StoreChecks store;
  private final MemberView members;

  MasterWatch(NodeContext context, ConfigurationSource configurations, LocalAcceptor acceptor,
      WeakLeaderElection election, TotalOrderBroadcast broadcast, StoreChecks store,
      MemberView members) {
    this.context = context;
    this.configurations = configurations;
    this.acceptor = acceptor;
    this.election = election;
    this.broadcast = broadcast;
    this.store = store;
    this.members = members;
  }

  void start(Concerns concerns) {
    configurations.watch(this::history);
    concerns.problem(() -> trouble().filter(text -> isNeeded())
        .map(text -> "the service has stopped, because " + text), "the service goes on again");
    concerns.warning(() -> trouble().map(text -> text
        + ". Until that is repaired, the service stops if a member fails"), OVER);
    concerns.cause(this::trouble);
  }

  private StoreHistory history() {
    boolean member = members.active().member(context.self()).isPresent();
    return new StoreHistory(member && store.status().withoutVote().isEmpty(),
        List.copyOf(store.seenStores().values()),
        acceptor.currentBallot().map(Phase1c::ballot).orElse(Ballot.BOTTOM));
  }

  private Optional<String> trouble() {
    return configurations.trouble();
  }

  /** Whether the cluster must begin, or get a new leader or other acceptors. */
  private boolean isNeeded() {
    NodeId self = context.self();
    Optional<NodeId> leader = election.leader();
    if (broadcast.leading()) {
      return !members.hasQuorum(members.active());
    }
    return leader.isEmpty() || leader.get().equals(self)
        || acceptor.currentBallot().isEmpty()
            && broadcast.decided().equals(InstanceId.NONE);
  }
}
