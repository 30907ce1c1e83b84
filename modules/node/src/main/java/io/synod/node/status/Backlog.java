package io.synod.node.status;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.peers.fitness.LogHistory;
import io.synod.peers.timing.Durations;
import io.synod.replication.Replica;
import io.synod.replication.machine.MachineCalls;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Notices that this node lacks what another member had seconds ago, or what it had when this node
 * came back. Its requests would wait, and the cluster cannot rely on it if another member stops.
 * The leader is not the measure: a node that is behind can be elected. Loop thread only.
 */
final class Backlog {
  /** A node keeps up if it has what the others had this long ago. */
  private static final long LAG_NANOS = 4 * Durations.WATCH;
  private static final Comparator<NodeProgress> ORDER =
      Comparator.comparing(NodeProgress::active).thenComparing(NodeProgress::decided);

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final TotalOrderBroadcast broadcast;
  private final Replica replica;
  private final Predicate<NodeId> heard;
  private final LogHistory<Report> reports;

  private record Report(NodeId of, NodeProgress progress) {}

  Backlog(NodeContext context, ConfigurationSource configurations, TotalOrderBroadcast broadcast,
      Replica replica, Predicate<NodeId> heard) {
    this.replica = replica;
    this.context = context;
    this.configurations = configurations;
    this.broadcast = broadcast;
    this.heard = heard;
    this.reports = new LogHistory<>(context.clock(), LAG_NANOS);
  }

  /** Called every second. Reports from before an outage say nothing about what was missed in it. */
  void check(Optional<NodeId> leader) {
    Optional<Report> best = best(leader);
    if (leader.filter(id -> isSelf(id) || heard.test(id)).isEmpty() || best.isEmpty()) {
      reports.clear();
    } else {
      reports.add(best.get());
    }
  }

  /** What this node lacks; empty if it keeps up. */
  Optional<String> behind(NodeId leader) {
    if (!isSelf(leader) && broadcast.progressOf(leader).isEmpty()) {
      return Optional.of("this node has no report of the leader " + leader + " yet");
    }
    return best(Optional.of(leader)).filter(now -> lacks(reports.ago(LAG_NANOS).orElse(now)))
        .map(now -> "this node catches up: it has " + broadcast.decided()
            + " log entries and era " + configurations.active() + ", " + now.of() + " has "
            + now.progress().decided() + " and era " + now.progress().active()
            + ". If this lasts, check its disk and network");
  }

  /** The same for a state machine that has not applied what this node has. */
  Optional<String> machineBehind(Optional<NodeId> leader) {
    MachineCalls calls = replica.machine().calls();
    if (calls.isHeld()) {
      return Optional.of(calls.describeLag() + ". The node still votes");
    }
    boolean lacksLog = !replica.waitsForSkip() && replica.applied().before(broadcast.decided())
        && best(leader).map(now -> reports.ago(LAG_NANOS).orElse(now))
            .filter(due -> replica.applied().before(due.progress().decided())).isPresent();
    return lacksLog || slowMachine().isPresent()
        ? Optional.of(calls.describeLag() + ": it has applied " + replica.applied() + " of "
            + broadcast.decided() + " log entries. The node still votes. If this lasts, see the"
            + " stack trace in its log, or submit less")
        : Optional.empty();
  }

  /** Present if the state machine lags by seconds. Catching up cannot end without it. */
  Optional<String> slowMachine() {
    MachineCalls calls = replica.machine().calls();
    return calls.lagNanos() < LAG_NANOS ? Optional.empty() : Optional.of(calls.describeLag());
  }

  private boolean lacks(Report due) {
    return broadcast.decided().before(due.progress().decided())
        || configurations.active().compareTo(due.progress().active()) < 0;
  }

  /** The most advanced of the others that answer. The leader may be of an unknown era. */
  private Optional<Report> best(Optional<NodeId> leader) {
    Optional<Report> best = Optional.empty();
    for (NodeId id : configurations.learners()) {
      best = better(best, id);
    }
    return leader.isPresent() ? better(best, leader.get()) : best;
  }

  private Optional<Report> better(Optional<Report> best, NodeId id) {
    Optional<NodeProgress> its = isSelf(id) ? Optional.empty() : broadcast.progressOf(id);
    boolean isAhead = its.isPresent()
        && (best.isEmpty() || ORDER.compare(its.get(), best.get().progress()) > 0);
    return isAhead && heard.test(id) ? Optional.of(new Report(id, its.get())) : best;
  }

  private boolean isSelf(NodeId id) {
    return id.equals(context.self());
  }
}
