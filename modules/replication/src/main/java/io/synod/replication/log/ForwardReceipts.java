package io.synod.replication.log;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.message.ReplicationMessage.AwaitForwarded;
import io.synod.api.message.ReplicationMessage.ForwardedDecided;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Durations;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Tells a command that is slow from one that is lost. A copy of a slow one would be decided, too,
 * and would slow down the log further. So a node first asks the leader for a receipt, which comes
 * when everything that the leader had accepted is decided. A command is lost if this node has the
 * log up to there and still no answer. Loop thread only.
 */
public final class ForwardReceipts {
  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final LeaderForwarder forwarder;
  private final Formats formats;
  private final Supplier<InstanceId> applied;
  /** At the leader: the nodes whose receipt is on its way through the queue. */
  private final Set<NodeId> waiting = new TreeSet<>();
  private OptionalLong askedNanos = OptionalLong.empty();
  /** A receipt for instances that are not delivered yet. */
  private Optional<ForwardedDecided> ahead = Optional.empty();
  /** Every command that was sent before this time is delivered or lost. */
  private OptionalLong settledNanos = OptionalLong.empty();

  public ForwardReceipts(NodeContext context, TotalOrderBroadcast broadcast,
      LeaderForwarder forwarder, Formats formats, Supplier<InstanceId> applied) {
    this.context = context;
    this.broadcast = broadcast;
    this.forwarder = forwarder;
    this.formats = formats;
    this.applied = applied;
  }

  /** With a leader of an earlier release only time-outs count. */
  private boolean givesReceipts(NodeId leader) {
    return formats.peerReads(leader, Feature.LINK_PROBES);
  }

  /** Whether entries that were sent at that time may still be decided, or applied here. */
  public boolean areUnderWay(long sentNanos) {
    if (ahead.filter(receipt -> !applied.get().before(receipt.index())).isPresent()) {
      settledNanos = OptionalLong.of(ahead.get().nanos());
      ahead = Optional.empty();
    }
    Optional<NodeId> leader = broadcast.leading() ? Optional.of(context.self())
        : forwarder.leader().filter(id -> forwarder.open());
    if (isFrom(settledNanos, sentNanos) || leader.filter(this::givesReceipts).isEmpty()) {
      return false;
    }
    long now = context.clock().nanos();
    if (ahead.isEmpty() && !isFrom(askedNanos, now - Durations.POLL + 1)) {
      askedNanos = OptionalLong.of(now);
      forwarder.flush();
      context.effects().sendNow(leader.get(), new AwaitForwarded(now));
    }
    return true;
  }

  private static boolean isFrom(OptionalLong nanos, long earliest) {
    return nanos.isPresent() && nanos.getAsLong() - earliest >= 0;
  }

  /** One question of each node waits at a time; the node asks again. */
  public void onQuestion(NodeId from, AwaitForwarded question) {
    if (waiting.add(from)) {
      broadcast.afterAccepted(index -> {
        waiting.remove(from);
        if (index >= 0) {
          context.effects()
              .sendNow(from, new ForwardedDecided(question.nanos(), InstanceId.of(index)));
        }
      });
    }
  }

  /** Ignores a late receipt, and one for a question that this node has not asked yet. */
  public void onReceipt(ForwardedDecided receipt) {
    if (ahead.isEmpty() && isFrom(askedNanos, receipt.nanos())
        && !isFrom(settledNanos, receipt.nanos())) {
      ahead = Optional.of(receipt);
    }
  }

  /** The commands are sent to a new leader, so no receipt of the last one must be awaited. */
  public void leaderChanged() {
    ahead = Optional.empty();
  }
}
