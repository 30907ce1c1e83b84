package io.synod.typed.commit;

import io.synod.api.format.Feature;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.typed.Command;
import io.synod.typed.CommandFailedException;
import io.synod.typed.Query;
import io.synod.typed.Requests;
import io.synod.typed.TypedClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Goes once through the records of a group that are due, with one request to a group per page. */
final class FinisherRound {
  private static final String OWN = "this group";

  private final TypedClient<? extends Transactions.In> own;
  private final TransactionClient others;
  private final long patienceMillis;
  private final Duty duty;
  /** With the reason. They are not asked again, so each delays a round by one time-out at most. */
  private final Map<String, String> silent = new ConcurrentSkipListMap<>();

  FinisherRound(TypedClient<? extends Transactions.In> own, TransactionClient others,
      long patienceMillis, Duty duty) {
    this.own = own;
    this.others = others;
    this.patienceMillis = patienceMillis;
    this.duty = duty;
  }

  /** What has failed at a group. */
  record Problem(String group, String reason) {
    boolean concernsOthers() {
      return !group.equals(OWN);
    }

    String text() {
      return group + ": " + reason;
    }
  }

  /** Completes with the problems, and never fails. */
  CompletableFuture<List<Problem>> run() {
    return read(new Transactions.Count("")).thenCompose(this::work).handle((nothing, failure) -> {
      if (failure != null) {
        silent.put(OWN, Surroundings.reason(failure));
      }
      return silent.entrySet().stream().map(one -> new Problem(one.getKey(), one.getValue()))
          .toList();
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
    Due next = new Due(prepared, patienceMillis, after, duty.leavesOldParts());
    return read(next).thenCompose(page -> page.isEmpty()
        ? CompletableFuture.completedFuture(null)
        : (prepared ? resolve(page).thenCompose(this::finish) : forget(page))
            .thenCompose(nothing -> pages(prepared, page.get(page.size() - 1).id().key())));
  }

  /** What the groups say about each of these, this one included. */
  private CompletableFuture<Map<TransactionId, Queue<Phase>>> resolve(List<Ledger.Entry> page) {
    Map<TransactionId, Queue<Phase>> answers = new LinkedHashMap<>();
    page.forEach(
        entry -> answers.put(entry.id(), new ConcurrentLinkedQueue<>(List.of(entry.phase()))));
    Set<TransactionId> unsure = page.stream().filter(entry -> !duty.isSureOfGroups(entry))
        .map(Ledger.Entry::id).collect(Collectors.toSet());
    return askPartners(page, (group, ids) -> new Resolve(group, ids,
        IntStream.range(0, ids.size()).filter(i -> unsure.contains(ids.get(i))).boxed().toList()),
        (ids, phases) -> {
          for (int i = 0; i < ids.size(); i++) {
            phases.get(i).ifPresent(answers.get(ids.get(i))::add);
            if (phases.get(i).isEmpty() && unsure.contains(ids.get(i))) {
              noteUnknownGroups(ids.get(i));
            }
          }
        }).thenApply(nothing -> answers);
  }

  private void noteUnknownGroups(TransactionId id) {
    silent.put("unknown groups", id.groups() + " are not known to be the names of groups in these"
        + " hosts: add a Finisher that reaches them to each replica");
  }

  /** Sends one command to each other group of these records, about those in which it takes part. */
  private <R> CompletableFuture<Void> askPartners(List<Ledger.Entry> records,
      BiFunction<String, List<TransactionId>, Command<Transactions.In, R>> command,
      BiConsumer<List<TransactionId>, R> answered) {
    Map<String, List<TransactionId>> questions = new TreeMap<>();
    for (Ledger.Entry entry : records) {
      if (!duty.knowsGroups(entry)) {
        noteUnknownGroups(entry.id());
        continue;
      }
      for (int i = 0; i < entry.id().groups().size(); i++) {
        String group = entry.id().groups().get(i);
        if (i != entry.group() && !silent.containsKey(group)) {
          questions.computeIfAbsent(group, name -> new ArrayList<>()).add(entry.id());
        }
      }
    }
    List<CompletableFuture<Void>> asked = new ArrayList<>();
    questions.forEach((group, ids) -> asked.add(others.surroundings()
        .ask(() -> others.group(group).submitAsync(command.apply(group, ids)))
        .thenAccept(answer -> answered.accept(ids, answer)).exceptionally(failure -> {
          silent.put(group, reasonOfPartner(failure));
          return null;
        })));
    return all(asked);
  }

  /** Only an extension makes a command of the finisher malformed, and no fault of the user. */
  private static String reasonOfPartner(Throwable failure) {
    return failure.getCause() instanceof CommandFailedException failed
        && Requests.isMalformed(failed)
        ? Feature.TRANSACTION_EXTENSIONS.refusal("the automatic finisher")
        : Surroundings.reason(failure);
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

  /**
   * A group that is still prepared takes what is forgotten for an abort. So only a commit needs
   * the answers of the others.
   */
  private CompletableFuture<Void> forget(List<Ledger.Entry> page) {
    Map<Boolean, List<Ledger.Entry>> committed = page.stream()
        .collect(Collectors.partitioningBy(entry -> entry.phase() == Phase.COMMITTED));
    return resolve(committed.get(true))
        .thenCompose(answers -> markProven(committed.get(true).stream()
            .filter(entry -> haveAllFinished(entry.id(), answers.get(entry.id()))).toList()))
        .thenCompose(this::forgetElsewhere)
        .thenApply(gone -> Stream.concat(gone.stream(), committed.get(false).stream())
            .map(entry -> entry.id().key()).toList())
        .thenCompose(keys -> keys.isEmpty() ? CompletableFuture.completedFuture(null)
            : submit(new Forget(keys)));
  }

  /** Once the others have forgotten, their records could not prove the names a second time. */
  private CompletableFuture<List<Ledger.Entry>> markProven(List<Ledger.Entry> finished) {
    List<String> keys = finished.stream()
        .filter(entry -> entry.id().groups().size() > 1 && !duty.isSureOfGroups(entry))
        .map(entry -> entry.id().key()).toList();
    return keys.isEmpty() ? CompletableFuture.completedFuture(finished)
        : submit(new Forget(List.of(), keys)).thenApply(nothing -> finished);
  }

  private static boolean haveAllFinished(TransactionId id, Collection<Phase> phases) {
    return phases.size() == id.groups().size() && !phases.contains(Phase.PREPARED);
  }

  /**
   * Returns the records that no other group has any more. The others forget first: without
   * records this group may be deleted, and they could never ask it again.
   */
  private CompletableFuture<List<Ledger.Entry>> forgetElsewhere(List<Ledger.Entry> finished) {
    Set<String> kept = ConcurrentHashMap.newKeySet();
    return askPartners(finished,
        (group, ids) -> new Forget(ids.stream().map(TransactionId::key).toList()),
        (ids, remaining) -> kept.addAll(remaining))
        .thenApply(nothing -> finished.stream().filter(entry -> !kept.contains(entry.id().key())
            && entry.id().groups().stream().noneMatch(silent::containsKey)).toList());
  }

  private static CompletableFuture<Void> all(List<CompletableFuture<Void>> stages) {
    return CompletableFuture.allOf(stages.toArray(CompletableFuture<?>[]::new));
  }

  private CompletableFuture<Void> submit(Command<Transactions.In, ?> command) {
    return others.surroundings().ask(() -> own.submitAsync(command)).thenAccept(result -> {});
  }

  /** An old answer does no harm, because votes and outcomes are final. */
  private <R> CompletableFuture<R> read(Query<Transactions.In, R> query) {
    return others.surroundings().ask(() -> own.queryAsync(ReadMode.STALE, InstanceId.NONE, query));
  }
}
