package io.synod.typed;

import io.synod.api.effect.Timers;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeStatus;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.Outcome.Rejected.Reason;
import io.synod.api.replication.ReadOutcome;
import io.synod.typed.CommandFailedException.Effect;
import io.synod.typed.codec.Announcement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Repeats the {@link Announcement} of a node until it is applied. The node first catches up,
 * because at its start it knows only the members of its file or its store.
 */
final class Announcer {
  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Types<?> types;
  private final Supplier<CompletionStage<View>> status;
  private final Function<byte[], CompletionStage<ReadOutcome>> read;
  private final TypedClient.Submitter submitter;
  private final Timers timers;
  private final CompletableFuture<Integer> active = new CompletableFuture<>();

  /** A node, and the members that it knows. */
  record View(NodeId node, Configuration members) {
    static View of(NodeStatus status) {
      return new View(status.node(), status.configuration());
    }
  }

  /** {@code read} is a linearizable read at that node. */
  Announcer(Types<?> types, Supplier<CompletionStage<View>> status,
      Function<byte[], CompletionStage<ReadOutcome>> read, TypedClient.Submitter submitter,
      Timers timers) {
    this.types = types;
    this.status = status;
    this.read = read;
    this.submitter = submitter;
    this.timers = timers;
  }

  CompletionStage<Integer> start() {
    attempt();
    return active.minimalCompletionStage();
  }

  /** The status fails once the node is closed, which ends the attempts. */
  private void attempt() {
    status.get().thenCompose(view -> isReplica(view) ? catchUp() : later())
        .whenComplete((version, failure) -> {
          if (failure != null) {
            active.completeExceptionally(failure);
          } else {
            version.ifPresentOrElse(
                active::complete, () -> timers.after(PAUSE_NANOS, this::attempt));
          }
        });
  }

  private static CompletionStage<Optional<Integer>> later() {
    return CompletableFuture.completedStage(Optional.empty());
  }

  private static boolean isReplica(View view) {
    return view.members().learners().contains(view.node());
  }

  private CompletionStage<Optional<Integer>> catchUp() {
    return read.apply(types.encode(new Announcement("", types.version(), List.of())))
        .thenCompose(answer -> answer instanceof ReadOutcome.Unavailable ? later()
            : status.get().thenCompose(view -> isReplica(view) ? announce(view) : later()));
  }

  private CompletionStage<Optional<Integer>> announce(View view) {
    List<NodeId> replicas = view.members().learners();
    Announcement announcement = new Announcement(
        view.node().name(), types.version(), replicas.stream().map(NodeId::name).toList());
    return submitter.submit(types.encode(announcement))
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
