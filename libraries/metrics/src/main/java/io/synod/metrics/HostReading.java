package io.synod.metrics;

import io.synod.api.host.GroupStatus;
import io.synod.api.host.Host;
import io.synod.api.host.HostInfo;
import io.synod.api.host.Overview;
import io.synod.api.host.ReplicaName;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeStatus;
import io.synod.api.node.OpenWork;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The cluster as a host has seen it, and its own replicas that have work or a problem.
 *
 * @param complete whether all of these have answered
 */
record HostReading(
    NodeId self, Overview overview, List<ReplicaReading> replicas, boolean complete) {
  /** A replica that takes longer is stuck, which the health of its group shows. */
  private static final long ANSWER_SECONDS = 1;

  /** A group that rests without a problem has nothing to add, so thousands of them cost nothing. */
  static CompletionStage<HostReading> of(Host host, Overview overview) {
    List<CompletableFuture<Optional<ReplicaReading>>> answers = overview.groups().stream()
        .filter(group -> group.info().isAt(host.name()))
        .filter(group -> !group.resting() || !group.problems().isEmpty())
        .map(group -> ask(host, group.info().id().name())).toList();
    return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
        .thenApply(all -> new HostReading(host.name(), overview,
            answers.stream().flatMap(answer -> answer.join().stream()).toList(),
            answers.stream().allMatch(answer -> answer.join().isPresent())));
  }

  private static CompletableFuture<Optional<ReplicaReading>> ask(Host host, String group) {
    return host.replica(group).thenApply(Optional::orElseThrow)
        .thenCompose(node -> ReplicaReading.of(node, node.status()))
        .handle((replica, stopped) -> Optional.ofNullable(replica)).toCompletableFuture()
        .completeOnTimeout(Optional.empty(), ANSWER_SECONDS, TimeUnit.SECONDS);
  }

  static NodeId hostOf(NodeId member) {
    return ReplicaName.of(member).map(ReplicaName::host).orElse(member);
  }

  boolean knowsLeader() {
    return overview.withMaster().anyMatch(
        group -> group.leader().isPresent() && group.health() != GroupStatus.Health.UNAVAILABLE);
  }

  Stream<NodeStatus> nodes() {
    return replicas.stream().map(ReplicaReading::node);
  }

  /** The largest lag of that host in the groups that this one leads. */
  double lag(HostInfo peer) {
    return !peer.live() ? Double.NaN : replicas.stream().filter(one -> one.node().leading())
        .flatMapToDouble(leader -> leader.lag(id -> hostOf(id).equals(peer.name())).stream())
        .max().orElse(0);
  }

  /** Unknown if a replica is silent, because that one may have the oldest lock. */
  Optional<OpenWork> work() {
    return replicas.stream().map(ReplicaReading::work).reduce(
        complete ? Optional.of(OpenWork.NONE) : Optional.empty(),
        (sum, next) -> sum.flatMap(known -> next.map(known::and)));
  }
}
