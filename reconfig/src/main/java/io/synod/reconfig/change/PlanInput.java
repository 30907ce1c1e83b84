package io.synod.reconfig.change;

import io.synod.api.membership.MembershipStatus;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.peers.fitness.Fitness;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.fitness.ServingReplicas;
import io.synod.peers.fitness.Unfit;
import java.util.Map;
import java.util.Optional;

/**
 * The data from which the plan of a change is computed.
 *
 * @param members the facts about each node of {@code status}
 * @param leader the one that is in office, as far as this node knows
 * @param decided the last decided instance that this node knows
 * @param retained the first instance whose decision is still in memory; a node that needs
 *     earlier ones receives the snapshot
 * @param snapshot the last instance of the newest snapshot, or 0
 * @param snapshotBytes its length
 * @param logBytes size of the decisions since then
 */
public record PlanInput(
    MembershipStatus status, Map<NodeId, MemberFacts> members, Optional<NodeId> leader,
    InstanceId decided, InstanceId retained, InstanceId snapshot, long snapshotBytes, long logBytes,
    int logFormat) {
  /** The configuration that a change replaces: that of the last decided era. */
  public Configuration replaced() {
    return status.pending().orElse(status.configuration());
  }

  /** Empty for a node that is neither a member nor a candidate. */
  public Optional<MemberFacts> member(NodeId id) {
    return Optional.ofNullable(members.get(id));
  }

  /** Which of the present replicas can serve now. */
  public ServingReplicas serving() {
    return ServingReplicas.of(status.configuration(), members::get);
  }

  /** Why that node does not count for a quorum now. */
  public Optional<Unfit> unfit(NodeId id) {
    return member(id).map(Fitness::forQuorum).orElse(Optional.of(Unfit.SILENT));
  }
}
