package io.synod.typed.commit;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.typed.Command;
import io.synod.typed.Query;
import io.synod.typed.TypedClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;

/** Goes once through the records of a group that are due, with one request to a group per page. */
final class FinisherRound {
  private final TypedClient<? extends Transactions.In> own;
  private final TransactionClient others;
  private final long patienceMillis;
  /** With the reason. They are not asked again, so each delays a round by one time-out at most. */
  private final Map<String, String> silent = new ConcurrentSkipListMap<>();

  FinisherRound(
      TypedClient<? extends Transactions.In> own, TransactionClient others, long patienceMillis) {
    this.own = own;
    this.others = others;
    this.patienceMillis = patienceMillis;
  }

  /** Completes with the problems, and never fails. */
  CompletableFuture<List<String>> run() {
    return read(new Transactions.Count("")).thenCompose(this::work).handle((nothing, failure) -> {
      if (failure != null) {
        silent.put("this group", Surroundings.reason(failure));
      }
      return silent.entrySet().stream().map(one -> one.getKey() + ": " + one.getValue()).toList();
    });
  }

  private CompletableFuture<Void> work(Transactions.Counts counts) {
    if (counts.prepared() + counts.finished() == 0) {
      return CompletableFuture.completedFuture(null);
    }
    return submit(new Forget(List.of())) // without a command, the log time stands still
        .thenCompose(nothing -> pages(true, "")).thenCompose(nothing -> pages(false, ""));
  }

  private CompletableFuture<Void> pages(boolean prepared, String after) {
    return read(new Due(prepared, patienceMillis, after)).thenCompose(page -> page.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : resolve(page).thenCompose(answers -> prepared ? finish(answers) : forget(answers))
            .thenCompose(nothing -> pages(prepared, page.get(page.size() - 1).id().key())));
  }

  /** What the groups say about each of these, this one included. */
  private CompletableFuture<Map<TransactionId, Queue<Phase>>> resolve(List<Ledger.Entry> page) {
    Map<TransactionId, Queue<Phase>> answers = new LinkedHashMap<>();
    Map<String, List<TransactionId>> questions = new TreeMap<>();
    for (Ledger.Entry entry : page) {
      answers.put(entry.id(), new ConcurrentLinkedQueue<>());
      for (int i = 0; i < entry.id().groups().size(); i++) {
        String group = entry.id().groups().get(i);
        if (i == entry.group()) {
          answers.get(entry.id()).add(entry.phase());
        } else if (!silent.containsKey(group)) {
          questions.computeIfAbsent(group, name -> new ArrayList<>()).add(entry.id());
        }
      }
    }
    List<CompletableFuture<Void>> asked = new ArrayList<>();
    questions.forEach((group, ids) -> asked.add(others.surroundings()
        .ask(() -> others.group(group).submitAsync(new Resolve(group, ids)))
        .thenAccept(phases -> {
          for (int i = 0; i < ids.size(); i++) {
            phases.get(i).ifPresent(answers.get(ids.get(i))::add);
          }
        }).exceptionally(failure -> {
          silent.put(group, Surroundings.reason(failure));
          return null;
        })));
    return all(asked).thenApply(nothing -> answers);
  }

  private CompletableFuture<Void> finish(Map<TransactionId, Queue<Phase>> answers) {
    List<CompletableFuture<Void>> sent = new ArrayList<>();
    answers.forEach((id, phases) -> {
      Verdict verdict = Verdict.of(id, phases);
      if (verdict != Verdict.OPEN) {
        sent.add(submit(new Finish(id, verdict == Verdict.COMMIT)));
      }
    });
    return all(sent);
  }

  /** A group that is still prepared would take a forgotten commit for an abort. */
  private CompletableFuture<Void> forget(Map<TransactionId, Queue<Phase>> answers) {
    List<String> finished = new ArrayList<>();
    answers.forEach((id, phases) -> {
      if (phases.size() == id.groups().size() && !phases.contains(Phase.PREPARED)) {
        finished.add(id.key());
      }
    });
    return finished.isEmpty() ? CompletableFuture.completedFuture(null)
        : submit(new Forget(finished));
  }

  private static CompletableFuture<Void> all(List<CompletableFuture<Void>> stages) {
    return CompletableFuture.allOf(stages.toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Void> submit(Command<Transactions.In, Void> command) {
    return others.surroundings().ask(() -> own.submitAsync(command));
  }

  /** An old answer does no harm, because votes and outcomes are final. */
  private <R> CompletableFuture<R> read(Query<Transactions.In, R> query) {
    return others.surroundings().ask(() -> own.queryAsync(ReadMode.STALE, InstanceId.NONE, query));
  }
}
