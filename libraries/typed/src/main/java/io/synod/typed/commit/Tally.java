package io.synod.typed.commit;

import io.synod.typed.Command;
import io.synod.typed.CommandFailedException;
import io.synod.typed.TypedClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;

/** One attempt of a client to collect the votes, and to tell the groups what follows. */
final class Tally {
  private final TransactionId id;
  private final Map<String, TypedClient<? extends Transactions.In>> groups;
  private final Surroundings surroundings;
  private final List<Phase> phases = new ArrayList<>();
  private final Map<String, Object> values = new TreeMap<>();
  private final Map<String, String> reasons = new TreeMap<>();
  private final CompletableFuture<Verdict> verdict = new CompletableFuture<>();
  private int ended;

  Tally(TransactionId id, Map<String, TypedClient<? extends Transactions.In>> groups,
      Surroundings surroundings) {
    this.id = id;
    this.groups = groups;
    this.surroundings = surroundings;
  }

  /** {@code abandon} hears of each group that has not got its part, and says if that aborts. */
  CompletionStage<TransactionResult> prepare(
      Map<String, Part<?, ?>> parts, Predicate<String> abandon) {
    return collect(group -> {
      CompletableFuture<Vote> vote = vote(new Prepare(id, group, parts.get(group)), abandon);
      return surroundings.ask(() -> vote.thenApply(given -> noted(group, given)))
          .exceptionallyCompose(failure -> {
            note(group, Surroundings.reason(failure));
            vote.thenAccept(late -> unlockOthersAfter(group, late));
            return resolve(group);
          });
    });
  }

  private CompletableFuture<Vote> vote(Prepare request, Predicate<String> abandon) {
    return CompletableFuture.completedFuture(request)
        .thenCompose(groups.get(request.group())::submitAsync).exceptionallyCompose(failure ->
            failure.getCause() instanceof CommandFailedException failed
                && failed.effect() == CommandFailedException.Effect.NONE
                && abandon.test(request.group())
                ? CompletableFuture.completedFuture(Vote.of(Phase.ABORTED, failed.getMessage()))
                : CompletableFuture.failedFuture(failure));
  }

  /** The client of a group that is away may need longer to give up than the caller waits. */
  private void unlockOthersAfter(String group, Vote late) {
    if (late.phase() == Phase.ABORTED) {
      id.groups().stream().filter(other -> !other.equals(group))
          .forEach(other -> submit(other, new Finish(id, false)));
    }
  }

  CompletionStage<TransactionResult> resolve() {
    return collect(this::resolve);
  }

  private CompletableFuture<Optional<Phase>> resolve(String group) {
    return submit(group, new Resolve(group, List.of(id))).thenApply(answers -> answers.get(0))
        .exceptionally(failure -> {
          note(group, Surroundings.reason(failure));
          return Optional.empty();
        });
  }

  private CompletionStage<TransactionResult> collect(
      Function<String, CompletableFuture<Optional<Phase>>> ask) {
    Map<String, CompletableFuture<Optional<Phase>>> answers = new TreeMap<>();
    id.groups().forEach(group -> answers.put(group, ask.apply(group)));
    answers.forEach((group, answer) ->
        answer.thenAccept(phase -> count(group, phase).ifPresent(verdict::complete)));
    // Finish is sent first, so that it is ahead of the caller's next command.
    return verdict.thenApply(known -> {
      CompletableFuture<Boolean> all = CompletableFuture.completedFuture(true);
      for (String group : id.groups()) {
        all = all.thenCombine(answers.get(group).thenCompose(phase -> finish(group, phase, known)),
            Boolean::logicalAnd);
      }
      return result(known, all.minimalCompletionStage());
    }).minimalCompletionStage();
  }

  private CompletableFuture<Boolean> finish(String group, Optional<Phase> phase, Verdict known) {
    boolean done = phase.filter(said -> said != Phase.PREPARED).isPresent();
    return done || known == Verdict.OPEN ? CompletableFuture.completedFuture(done)
        : submit(group, new Finish(id, known == Verdict.COMMIT))
            .handle((nothing, failure) -> failure == null && phase.isPresent());
  }

  private <R> CompletableFuture<R> submit(String group, Command<Transactions.In, R> command) {
    return surroundings.ask(() -> groups.get(group).submitAsync(command));
  }

  private synchronized Optional<Phase> noted(String group, Vote vote) {
    vote.value().ifPresent(value -> values.put(group, value));
    note(group, vote.reason());
    return Optional.of(vote.phase());
  }

  private synchronized void note(String group, String reason) {
    if (!reason.isEmpty()) {
      reasons.putIfAbsent(group, reason);
    }
  }

  /** Empty while another answer may tell more. */
  private synchronized Optional<Verdict> count(String group, Optional<Phase> phase) {
    phase.ifPresent(phases::add);
    note(group, phase.map(said -> switch (said) {
      case ABORTED -> "has aborted";
      case EXPIRED -> "its log time is past the expiry, and it has no record";
      case PREPARED, COMMITTED -> "";
    }).orElse("cannot store a vote"));
    Verdict now = Verdict.of(id, phases);
    return ++ended == groups.size() || now == Verdict.COMMIT || now == Verdict.ABORT
        ? Optional.of(now) : Optional.empty();
  }

  private synchronized TransactionResult result(Verdict known, CompletionStage<Boolean> finished) {
    TransactionResult.Status status = switch (known) {
      case COMMIT -> TransactionResult.Status.COMMITTED;
      case ABORT -> TransactionResult.Status.ABORTED;
      case EXPIRED, OPEN -> TransactionResult.Status.UNKNOWN;
    };
    StringJoiner text = new StringJoiner("; ");
    reasons.forEach((group, reason) -> text.add(group + ": " + reason));
    return new TransactionResult(status, text.toString(), values, finished);
  }

  static TransactionResult waitFor(CompletionStage<TransactionResult> result) {
    try {
      return result.toCompletableFuture().get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new TransactionResult(TransactionResult.Status.UNKNOWN, "interrupted while waiting",
          Map.of(), CompletableFuture.completedStage(false));
    } catch (ExecutionException e) {
      throw new IllegalStateException("the votes could not be counted", e.getCause());
    }
  }
}
