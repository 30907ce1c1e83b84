package io.synod.node.status;

import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource.StoreHistory;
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

  private final ProtocolStack layers;
  private final StoreChecks store;
  private final MemberView members;

  MasterWatch(ProtocolStack layers, StoreChecks store, MemberView members) {
    this.layers = layers;
    this.store = store;
    this.members = members;
  }

  void start(Concerns concerns) {
    layers.configurations().watch(this::history);
    concerns.problem(() -> trouble().filter(text -> isNeeded())
        .map(text -> "the service has stopped, because " + text), "the service goes on again");
    concerns.warning(() -> trouble().map(text -> text
        + ". Until that is repaired, the service stops if a member fails"), OVER);
    concerns.cause(this::trouble);
  }

  private StoreHistory history() {
    boolean member = members.active().member(layers.context().self()).isPresent();
    return new StoreHistory(member && store.status().withoutVote().isEmpty(),
        List.copyOf(store.seenStores().values()),
        layers.acceptor().currentBallot().map(Phase1c::ballot).orElse(Ballot.BOTTOM));
  }

  private Optional<String> trouble() {
    return layers.configurations().trouble();
  }

  /** Whether the cluster must begin, or get a new leader or other acceptors. */
  private boolean isNeeded() {
    NodeId self = layers.context().self();
    Optional<NodeId> leader = layers.election().leader();
    if (layers.broadcast().leading()) {
      return !members.hasQuorum(members.active());
    }
    return leader.isEmpty() || leader.get().equals(self)
        || layers.acceptor().currentBallot().isEmpty()
            && layers.broadcast().decided().equals(InstanceId.NONE);
  }
}
