package io.synod.typed.commit;

import io.synod.api.format.Feature;
import io.synod.typed.Command;
import io.synod.typed.CommandFailedException;
import io.synod.typed.RequestFailedException.Kind;
import io.synod.typed.Requests;
import io.synod.typed.TypedClient;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One attempt of a client to collect the votes, and to tell the groups what follows. */
final class Tally {
  private final TransactionId id;
  private final Map<String, List<Part<?, ?>>> parts;
  private final Map<String, TypedClient<? extends Transactions.In>> groups;
  private final Surroundings surroundings;
  private final List<Phase> phases = new ArrayList<>();
  /** For each group that has answered, the values by the positions of its parts. */
  private final Map<String, IntFunction<?>> values = new TreeMap<>();
  private final Set<Kind> failures = EnumSet.noneOf(Kind.class);
  private final Map<String, String> reasons = new TreeMap<>();
  private final CompletableFuture<Verdict> verdict = new CompletableFuture<>();
  private int ended;

  Tally(TransactionId id, Map<String, List<Part<?, ?>>> parts,
      Map<String, TypedClient<? extends Transactions.In>> groups, Surroundings surroundings) {
    this.parts = parts;
    this.id = id;
    this.groups = groups;
    this.surroundings = surroundings;
  }

  /** {@code abandon} hears of each group that has not got its part, and says if that aborts. */
  CompletionStage<TransactionResult> prepare(
      boolean isFirst, boolean local, Predicate<String> abandon) {
    return collect(group -> {
      CompletableFuture<Vote> vote = vote(group, isFirst, local, abandon);
      return surroundings.ask(() -> vote.thenApply(given -> noted(group, given)))
          .exceptionallyCompose(failure -> {
            note(group, Surroundings.reason(failure));
            vote.thenAccept(late -> unlockOthersAfter(group, late));
            return resolve(group);
          });
    });
  }

  private CompletableFuture<Vote> vote(
      String group, boolean isFirst, boolean local, Predicate<String> abandon) {
    List<Part<?, ?>> own = parts.get(group);
    return CompletableFuture
        .completedFuture(new Prepare(id, group, own.get(0), own.subList(1, own.size()), local))
        .thenCompose(groups.get(group)::submitAsync).thenApply(vote -> given(group, vote, isFirst))
        .thenCompose(vote -> decoded(group, vote))
        .exceptionallyCompose(failure -> withoutVote(group, failure.getCause(), abandon)
            .map(CompletableFuture::completedFuture)
            .orElseGet(() -> CompletableFuture.failedFuture(failure)));
  }

  /** Only in the first attempt, a yes without a value means that the part has returned null. */
  private synchronized Vote given(String group, Vote vote, boolean isFirst) {
    if (vote.phase() == Phase.ABORTED) {
      failures.add(Reasons.kindOf(vote.reason()));
    } else if (vote.results().isEmpty()
        && (vote.value().isPresent() || isFirst && parts.get(group).size() == 1)) {
      values.put(group, i -> vote.value().orElse(null));
    }
    return vote;
  }

  /** Decodes the values now: that may need the group, and the result must not block. */
  private CompletableFuture<Vote> decoded(String group, Vote vote) {
    if (vote.results().isEmpty()) {
      return CompletableFuture.completedFuture(vote);
    }
    CompletableFuture<?>[] all = new CompletableFuture<?>[vote.results().size()];
    Arrays.setAll(all,
        i -> Requests.result(groups.get(group), parts.get(group).get(i), vote.results().get(i)));
    return CompletableFuture.allOf(all).handle((done, failure) -> {
      keep(group, all);
      return vote;
    });
  }

  private synchronized void keep(String group, CompletableFuture<?>[] decoded) {
    values.put(group, i -> {
      try {
        return decoded[i].join();
      } catch (CompletionException e) {
        throw e.getCause() instanceof RuntimeException cause ? cause : e;
      }
    });
  }

  /** A no in the name of that group, if it can never vote yes. */
  private synchronized Optional<Vote> withoutVote(
      String group, Throwable failure, Predicate<String> abandon) {
    if (failure instanceof CommandFailedException failed) {
      if (failed.effect() == CommandFailedException.Effect.APPLIED) {
        values.put(group, i -> {
          throw failed;
        });
      } else if (failed.effect() == CommandFailedException.Effect.NONE && abandon.test(group)) {
        boolean early = parts.get(group).size() > 1 && Requests.isMalformed(failed);
        failures.add(early ? Kind.UNAVAILABLE : failed.kind());
        return Optional.of(Vote.of(Phase.ABORTED, failed.getMessage() + (early
            ? ". " + Feature.TRANSACTION_EXTENSIONS.refusal("A second part for one group")
            : "")));
      }
    }
    return Optional.empty();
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
    StringJoiner text = new StringJoiner("; ");
    reasons.forEach((group, reason) -> text.add(group + ": " + reason));
    return switch (known) {
      case COMMIT -> TransactionResult.committed(id, partValues(), finished);
      case ABORT -> TransactionResult.failed(id, Stream.of(Kind.REFUSED, Kind.CONFLICT)
          .filter(failures::contains).findFirst().orElse(Kind.UNAVAILABLE),
          text.toString(), finished);
      case EXPIRED, OPEN -> TransactionResult.failed(id, Kind.UNKNOWN, text.toString(), finished);
    };
  }

  private List<PartValue> partValues() {
    List<PartValue> all = new ArrayList<>();
    parts.forEach((group, own) -> IntStream.range(0, own.size()).forEach(i -> all.add(new PartValue(
        group, own.get(i), Optional.ofNullable(values.get(group)).map(of -> () -> of.apply(i))))));
    return all;
  }

  static TransactionResult waitFor(
      CompletionStage<TransactionResult> result, Supplier<TransactionId> id) {
    try {
      return result.toCompletableFuture().get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return TransactionResult.failed(id.get(), Kind.UNKNOWN, "interrupted while waiting",
          CompletableFuture.completedStage(false));
    } catch (ExecutionException e) {
      throw new IllegalStateException("the votes could not be counted", e.getCause());
    }
  }
}
