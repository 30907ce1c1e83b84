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
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which snapshots the peers of this replica get: a new one for a {@link Rebuild}, and for a
 * catch-up none that differs from the state of a majority: only an operator can tell that a
 * minority is right. It stands before the broadcast, so that the rule holds for each plugin. Loop
 * thread only.
 */
final class SnapshotSupply {
  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final Snapshots snapshots;
  private final Replica replica;
  private final DivergenceChecks checks;
  private final SnapshotPolicy policy;
  private final Set<NodeId> refused = new TreeSet<>();
  /** The peers whose last request was that of a rebuild. */
  private final Set<NodeId> rebuilding = new TreeSet<>();

  SnapshotSupply(ProtocolStack layers, Replication replication, SnapshotPolicy policy) {
    this.context = layers.context();
    this.broadcast = layers.broadcast();
    this.snapshots = layers.snapshots();
    this.replica = replication.replica();
    this.checks = replication.checks();
    this.policy = policy;
  }

  /** Whether the broadcast may answer. A peer that gets no answer asks another one. */
  boolean admits(NodeId from, BroadcastMessage message) {
    if (message instanceof FetchSnapshot) {
      rebuilding.add(from);
    } else if (message instanceof FetchDecisions) {
      rebuilding.remove(from);
    }
    if (message instanceof FetchSnapshotChunk m) {
      return checks.isSound(m.last()) || rebuilding.contains(from);
    } else if (message instanceof FetchDecisions m && !checks.isSound(newest())
        && needsSnapshot(m.from())) {
      if (refused.add(from)) {
        context.log().warn(from + " needs a snapshot, and must get it from another replica: that"
            + " of this one differs from the state of a majority");
      }
      return false;
    } else if (message instanceof FetchSnapshot m
        && !(m.after().before(newest()) && (checks.isSound(newest()) || isOutvoted()))) {
      prepare(from, m.after());
      return false;
    }
    return true;
  }

  private boolean needsSnapshot(InstanceId wanted) {
    return wanted.equals(InstanceId.FIRST) && snapshots.newest().isPresent()
        || wanted.before(broadcast.firstIndex()) && !snapshots.archive().has(wanted);
  }

  /** The peer repeats its request. A snapshot is known by its instance, so it needs a later one. */
  private void prepare(NodeId peer, InstanceId after) {
    tell(peer, "");
    if (!after.before(replica.machine().handed())) {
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
