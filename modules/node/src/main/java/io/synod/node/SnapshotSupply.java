package io.synod.node;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.effect.Snapshots;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.BroadcastMessage.FetchDecisions;
import io.synod.api.message.BroadcastMessage.FetchSnapshot;
import io.synod.api.message.BroadcastMessage.FetchSnapshotChunk;
import io.synod.api.message.ReplicationMessage.SnapshotPending;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.Divergence;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.storage.SnapshotInfo;
import io.synod.replication.Replica;
import io.synod.replication.SnapshotPolicy;
import io.synod.replication.verify.DivergenceChecks;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which snapshots the peers of this replica get: a new one for a {@link Rebuild}, and none
 * that differs from the state of a majority. It stands before the broadcast, so that the rule holds
 * for each plugin. Loop thread only.
 */
final class SnapshotSupply {
  private final ProtocolStack layers;
  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final Snapshots snapshots;
  private final Replica replica;
  private final DivergenceChecks checks;
  private final SnapshotPolicy policy;
  private final Set<NodeId> refused = new TreeSet<>();

  SnapshotSupply(ProtocolStack layers, Replication replication, SnapshotPolicy policy) {
    this.layers = layers;
    this.context = layers.context();
    this.broadcast = layers.broadcast();
    this.snapshots = layers.snapshots();
    this.replica = replication.replica();
    this.checks = replication.checks();
    this.policy = policy;
  }

  /** Whether the broadcast may answer. A peer that gets no answer asks another one. */
  boolean admits(NodeId from, BroadcastMessage message) {
    if (message instanceof FetchSnapshotChunk m) {
      return checks.isSound(m.last());
    } else if (message instanceof FetchDecisions m && !checks.isSound(newest())
        && m.from().before(broadcast.firstIndex()) && !snapshots.archive().has(m.from())) {
      if (refused.add(from)) {
        context.log().warn(from + " needs a snapshot, and must get it from another replica: that"
            + " of this one differs from the state of a majority");
      }
      giveWayFor(from);
      return false;
    } else if (message instanceof FetchSnapshot m
        && !(m.after().before(newest()) && checks.isSound(newest()))) {
      prepare(from, m.after());
      return false;
    }
    return true;
  }

  /** A node that joins hears only from the leader, so it cannot ask another replica. */
  private void giveWayFor(NodeId peer) {
    List<NodeId> candidates = layers.election().candidates().stream().sorted().toList();
    if (broadcast.leading() && isOutvoted() && !candidates.isEmpty()
        && !layers.configurations().learners().contains(peer)) {
      NodeId successor = candidates.get(context.random().nextInt(candidates.size()));
      context.log().info("handing leadership to " + successor + ", because " + peer
          + " needs a snapshot, and the state of this replica differs from that of a majority");
      layers.election().transferTo(successor);
    }
  }

  /** The peer repeats its request. A snapshot is known by its instance, so it needs a later one. */
  private void prepare(NodeId peer, InstanceId after) {
    if (isOutvoted()) {
      tell(peer, "its state differs from that of a majority. Name a replica of that majority");
      return;
    }
    tell(peer, "");
    if (!after.before(replica.applied())) {
      replica.advanceLog();
      return;
    }
    policy.take(new Snapshots.Writing() {
      @Override
      public void written(SnapshotInfo info) {}

      @Override
      public void failed(String why, Throwable cause) {
        tell(peer, "its snapshot has failed. See its status");
      }
    });
  }

  private void tell(NodeId peer, String refusal) {
    context.effects().sendNow(peer, new SnapshotPending(refusal));
  }

  /** Called every second. Later commands may have repaired the state, but not its snapshot. */
  void check() {
    if (!checks.isSound(newest()) && checks.isSound(replica.applied())
        && policy.lastFailure().isEmpty()) {
      policy.take(Snapshots.Writing.NOBODY);
    }
  }

  private boolean isOutvoted() {
    return checks.divergence() == Divergence.OWN_STATE;
  }

  private InstanceId newest() {
    return snapshots.newest().map(SnapshotInfo::last).orElse(InstanceId.NONE);
  }
}
