package io.synod.host.replica;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.message.HostMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Order;
import io.synod.host.directory.ResolvedVariant;
import io.synod.node.Activity;
import io.synod.node.NodeCore;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Schedule;
import io.synod.reconfig.rules.Suspension;
import java.time.Duration;
import java.util.function.Function;

/**
 * At each replica: keeps what it runs and what the directory says the same. It tells the master a
 * variant that is not resolved yet, and takes its turn when the replicas restart with other keys.
 */
final class VariantKeeper {
  /** In this time clients learn of the restart, and turn to another host. */
  private static final long LEAST_DRAIN_NANOS = 3 * Schedule.QUICK_ROUND_NANOS;
  /** Clients that stay, or a successor that does not lead, must not hold up the change. */
  private static final long MOST_DRAIN_NANOS = Duration.ofSeconds(2).toNanos();

  private final NodeCore core;
  private final Activity activity;
  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final TotalOrderBroadcast broadcast;
  private final HostLink host;
  private final Function<Configuration, ResolvedVariant> running;
  private GroupEntry entry;
  private Stage stage;

  private sealed interface Stage {}

  private record Idle(long until) implements Stage {}

  /** For an answer of the master, or for its own end. */
  private record Waiting() implements Stage {}

  private record Draining(long since) implements Stage {}

  VariantKeeper(NodeCore core, Activity activity, NodeContext context,
      ConfigurationSource configurations, TotalOrderBroadcast broadcast, HostLink host,
      GroupEntry entry, Function<Configuration, ResolvedVariant> running) {
    this.core = core;
    this.activity = activity;
    this.context = context;
    this.configurations = configurations;
    this.broadcast = broadcast;
    this.host = host;
    this.entry = entry;
    this.running = running;
    this.stage = new Idle(now());
  }

  void assign(GroupEntry newer) {
    entry = newer;
  }

  GroupEntry entry() {
    return entry;
  }

  /** Only a leader surely knows the last era. */
  void resolve() {
    if (isIdle() && broadcast.leading()) {
      ask(new Order.Resolve(entry.id(), running()));
    }
  }

  private ResolvedVariant running() {
    return running.apply(configurations.configuration(configurations.current()));
  }

  /** Whether the node must stay awake for its restart. */
  boolean hasTurn() {
    return stage instanceof Draining
        || entry.restarting().filter(copy -> copy.id().equals(context.self())).isPresent();
  }

  /** Called regularly while the node is awake. */
  void check(boolean hasLeader) {
    if (stage instanceof Draining draining) {
      restartIfDrained(now() - draining.since());
    } else if (hasTurn() && isIdle() && hasLeader && isWhole()) {
      if (entry.shape().startsLike(entry.shape().with(running()))) {
        ask(new Order.Restarted(
            entry.id(), entry.revisionNumber(), entry.restarting().orElseThrow().number()));
      } else {
        stage = new Draining(now());
        core.leadership().leave();
      }
    }
  }

  private void restartIfDrained(long nanos) {
    if (nanos >= MOST_DRAIN_NANOS || nanos >= LEAST_DRAIN_NANOS && !activity.hasRequests()
        && !core.leadership().awaitsSuccessor()) {
      stage = new Waiting();
      host.restart();
    }
  }

  /** A restart is a short failure, so the group must have no other. */
  private boolean isWhole() {
    Configuration active = configurations.activeConfiguration();
    NodeId self = context.self();
    return entry.layout().hosts().stream().allMatch(host.liveness()::answers)
        && (active.isAuxiliary(self) // it is not told of each era
            || active.ids().stream().noneMatch(id -> Suspension.of(active, id))
            && (!active.acceptors().contains(self) || core.members().votes(self)));
  }

  private boolean isIdle() {
    return stage instanceof Idle idle && now() - idle.until() >= 0;
  }

  private void ask(Order order) {
    stage = new Waiting();
    host.ask(HostMessage.Call.Kind.COMMAND, order,
        answer -> stage = new Idle(now() + Durations.RESEND_MAX));
  }

  private long now() {
    return context.clock().nanos();
  }
}
