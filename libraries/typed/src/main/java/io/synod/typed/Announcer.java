package io.synod.typed;

import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeStatus;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.Outcome.Rejected.Reason;
import io.synod.api.replication.ReadOutcome;
import io.synod.typed.CommandFailedException.Effect;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Repeats the {@link Announcement} of a node until it is applied. The node first catches up,
 * because at its start it knows only the members of its file or its store.
 */
final class Announcer {
  private static final long PAUSE_MILLIS = 1_000;

  private final Types<?> types;
  private final Node node;
  private final CompletableFuture<Integer> active = new CompletableFuture<>();

  Announcer(Types<?> types, Node node) {
    this.types = types;
    this.node = node;
  }

  CompletionStage<Integer> start() {
    attempt();
    return active.minimalCompletionStage();
  }

  /** The status fails once the node is closed, which ends the attempts. */
  private void attempt() {
    node.status().thenCompose(status -> isReplica(status) ? catchUp() : later())
        .whenComplete((version, failure) -> {
          if (failure != null) {
            active.completeExceptionally(failure);
          } else {
            version.ifPresentOrElse(active::complete, () -> CompletableFuture
                .delayedExecutor(PAUSE_MILLIS, TimeUnit.MILLISECONDS).execute(this::attempt));
          }
        });
  }

  private static CompletionStage<Optional<Integer>> later() {
    return CompletableFuture.completedStage(Optional.empty());
  }

  private static boolean isReplica(NodeStatus status) {
    return status.configuration().learners().contains(status.node());
  }

  private CompletionStage<Optional<Integer>> catchUp() {
    return node.read(types.encode(new Announcement("", types.version(), List.of())))
        .thenCompose(read -> read instanceof ReadOutcome.Unavailable ? later()
            : node.status().thenCompose(status -> isReplica(status) ? announce(status) : later()));
  }

  private CompletionStage<Optional<Integer>> announce(NodeStatus status) {
    List<NodeId> replicas = status.configuration().learners();
    Announcement announcement = new Announcement(
        status.node().name(), types.version(), replicas.stream().map(NodeId::name).toList());
    return node.submit(types.encode(announcement))
        .thenApply(outcome -> activeVersion(announcement, outcome));
  }

  /** An announcement may be applied twice, so it is repeated if the outcome is not known. */
  private Optional<Integer> activeVersion(Announcement announcement, Outcome outcome) {
    if (outcome instanceof Outcome.Applied applied) {
      return Optional.of(
          (Integer) types.use(codec -> codec.decodeResult(announcement, applied.result())));
    } else if (outcome instanceof Outcome.ResultDropped dropped) {
      throw new CommandFailedException(Effect.APPLIED, null, dropped.detail());
    } else if (outcome instanceof Outcome.Rejected rejected
        && rejected.reason() != Reason.UNAVAILABLE && rejected.reason() != Reason.OVERLOADED) {
      throw new CommandFailedException(Effect.NONE, rejected.reason(), rejected.detail());
    }
    return Optional.empty();
  }
}
