package io.synod.server.admin;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.synod.api.host.GroupId;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.host.directory.Copy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The gauges of a node that the alerts use, for all replicas of a host together. Each shows the
 * worst replica, or the sum. A peer is named by its host. Thread-safe.
 */
final class ReplicaGauges {

  /** A replica that takes longer is stuck, which the health of its group shows. */
  private static final long ANSWER_SECONDS = 1;

  private final MultiGauge lags;
  private final Map<Node, GroupId> running;
  private volatile List<Replica> shown = List.of();

  private record Replica(NodeStatus own, MembershipStatus members) {}

  ReplicaGauges(MeterRegistry registry, Map<Node, GroupId> running) {
    this.running = running;
    lags = MultiGauge.builder("synod.peer.lag").description(
        "instances that a copy at that host is behind, at most, in the groups that this host leads")
        .register(registry);
    Gauge.builder("synod.snapshot.problem", () -> shown.stream()
        .anyMatch(replica -> replica.own().snapshotProblem().isPresent()) ? 1 : 0)
        .description("1 if a snapshot that is due does not exist").register(registry);
    Gauge.builder("synod.commands.waiting",
        () -> shown.stream().mapToLong(replica -> replica.own().pendingCommands()).sum())
        .description("commands submitted here that have no outcome yet").register(registry);
  }

  static NodeId hostOf(NodeId member) {
    return Copy.named(member).map(Copy::host).orElse(member);
  }

  /** A group that rests without a problem has nothing to add, so thousands of them cost nothing. */
  CompletionStage<Void> update(HostView view) {
    Set<GroupId> active = view.all()
        .filter(group -> !group.resting() || !group.problems().isEmpty())
        .map(group -> group.info().id()).collect(Collectors.toSet());
    List<CompletableFuture<Optional<Replica>>> answers = running.entrySet().stream()
        .filter(replica -> active.contains(replica.getValue()))
        .map(replica -> ask(replica.getKey())).toList();
    return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new)).thenRun(
        () -> show(view, answers.stream().flatMap(answer -> answer.join().stream()).toList()));
  }

  private static CompletableFuture<Optional<Replica>> ask(Node node) {
    return node.status().thenCombine(node.membership().status(), Replica::new)
        .handle((replica, stopped) -> Optional.ofNullable(replica)).toCompletableFuture()
        .completeOnTimeout(Optional.empty(), ANSWER_SECONDS, TimeUnit.SECONDS);
  }

  private synchronized void show(HostView view, List<Replica> replicas) {
    shown = replicas;
    Map<NodeId, Double> worst = new TreeMap<>();
    view.peers().forEach(host -> worst.put(host.name(), host.live() ? 0 : Double.NaN));
    for (Replica leader : replicas.stream().filter(one -> one.own().leading()).toList()) {
      leader.members().memberStatuses().stream().filter(MemberStatus::isHeard).forEach(member ->
          member.decided().ifPresent(decided -> worst.computeIfPresent(hostOf(member.id()),
              (host, lag) -> Math.max(lag, (double) leader.own().decided().minus(decided)))));
    }
    lags.register(worst.entrySet().stream().<MultiGauge.Row<?>>map(
        lag -> MultiGauge.Row.of(Tags.of("peer", lag.getKey().name()), lag.getValue())).toList(),
        true);
  }
}
