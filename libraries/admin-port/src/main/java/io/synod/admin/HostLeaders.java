package io.synod.admin;

import io.synod.admin.http.AdminResponse;
import io.synod.api.host.Host;
import io.synod.api.host.HostChange;
import io.synod.api.model.NodeId;
import io.synod.peers.timing.Durations;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Answers {@code /leader} at a host. It names hosts, for any group. Any thread. */
record HostLeaders(Host host, RecentOverview recent) {
  /** A leader waits until the host of its successor is steady, and pauses between two tries. */
  private static final long TRANSFER_NANOS = 3 * Durations.PATIENCE;
  private static final long BETWEEN_LOOKS_MILLIS = 200;

  CompletionStage<AdminResponse> show(String group) {
    return leaderOf(group).thenApply(this::answer);
  }

  /** The master must prefer the new leader, or the group would hand the leadership back. */
  CompletionStage<AdminResponse> transfer(String group, NodeId to) {
    return host.change(new HostChange.Lead(group, to))
        .thenRun(recent::forget)
        .thenCompose(stored -> await(group, to, System.nanoTime() + TRANSFER_NANOS))
        .exceptionally(MembersApi::notTransferred);
  }

  private CompletionStage<AdminResponse> await(String group, NodeId to, long deadline) {
    return leaderOf(group).thenCompose(leader -> {
      if (leader.equals(Optional.of(to))) {
        return CompletableFuture.completedFuture(answer(leader));
      } else if (System.nanoTime() - deadline >= 0) {
        throw new IllegalStateException(to + " does not lead " + group + " yet, and takes over when"
            + " it can: see 'synod groups show " + group + "'");
      }
      return CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(
          BETWEEN_LOOKS_MILLIS, TimeUnit.MILLISECONDS, Runnable::run))
          .thenCompose(later -> await(group, to, deadline));
    });
  }

  private CompletionStage<Optional<NodeId>> leaderOf(String group) {
    return recent.get().thenApply(view -> view.all()
        .filter(status -> status.info().id().name().equals(group)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException(HostApi.unknown(group))).leader());
  }

  private AdminResponse answer(Optional<NodeId> leader) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("leader", leader.map(NodeId::name).orElse(null));
    fields.put("host", host.name().name());
    return AdminResponse.ok(fields);
  }
}
