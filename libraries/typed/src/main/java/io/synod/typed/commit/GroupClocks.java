package io.synod.typed.commit;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.typed.RequestFailedException;
import io.synod.typed.TypedClient;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;

/**
 * What a client knows about the log times of groups. They decide whether a transaction has expired,
 * and may be far from each other and from every wall clock. A wrong estimate can keep a transaction
 * from committing, and nothing else. The same answers say where the groups are. Thread-safe.
 */
final class GroupClocks {
  /** A log time gains at most 1 % on the monotonic clock. */
  private static final long FRESH_MILLIS = 10_000;
  private static final long PATIENCE_MILLIS = 1_000;
  private static final int MAX_GROUPS = 100_000;

  private final Surroundings surroundings;
  private final Map<String, Question> asked = new ConcurrentHashMap<>();
  /** The log time minus the monotonic time. */
  private final Map<String, Long> offsets = new ConcurrentHashMap<>();
  private final Map<String, Whereabouts> places = new ConcurrentHashMap<>();

  /**
   * {@code over} does not wait long. {@code silence} has the reason if the group was not reached.
   */
  private record Question(
      long atMillis, CompletableFuture<Void> over, CompletableFuture<Optional<String>> silence) {}

  GroupClocks(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  /** The latest log time of these groups at that monotonic time. */
  long latest(List<String> groups, long atMillis) {
    long wall = surroundings.timeMillis() - surroundings.monotonicMillis();
    return atMillis
        + groups.stream().mapToLong(group -> offsets.getOrDefault(group, wall)).max().orElse(wall);
  }

  /** A group whose log time is known to be past the expiry. */
  Optional<String> past(TransactionId id) {
    long mostOffset = id.expiryMillis() - surroundings.monotonicMillis();
    return id.groups().stream()
        .filter(group -> offsets.getOrDefault(group, mostOffset) > mostOffset).findFirst();
  }

  /** Whether all have said that they are in the same hosts, under these names. */
  boolean areLocal(Collection<String> groups) {
    return mayBeLocal(groups, false);
  }

  private boolean mayBeLocal(Collection<String> groups, boolean ifUnknown) {
    long hosts = 0;
    for (String group : groups) {
      Whereabouts place = places.get(group);
      if (place == null ? !ifUnknown : place.hosts() == 0 || !place.extended()
          || !place.name().equals(group) || hosts != 0 && hosts != place.hosts()) {
        return false;
      }
      hosts = place == null ? hosts : place.hosts();
    }
    return groups.size() > 1;
  }

  /**
   * Asks those groups that have not been asked lately. Never fails. Gives a reason to send no part
   * if only silence hides whether they {@link #areLocal}: no finisher might end the locks.
   */
  CompletableFuture<Optional<String>> refresh(
      Map<String, TypedClient<? extends Transactions.In>> groups) {
    if (asked.size() > MAX_GROUPS) {
      asked.clear();
      offsets.clear();
      places.clear();
    }
    Map<String, Question> questions = new TreeMap<>();
    groups.forEach((group, client) -> questions.put(group, refresh(group, client)));
    return CompletableFuture
        .allOf(questions.values().stream().map(Question::over).toArray(CompletableFuture<?>[]::new))
        .thenCompose(over -> silence(questions));
  }

  private Question refresh(String group, TypedClient<? extends Transactions.In> client) {
    long now = surroundings.monotonicMillis();
    Question last = asked.get(group);
    if (last != null && now - last.atMillis() < FRESH_MILLIS) {
      return last;
    }
    CompletableFuture<Optional<String>> silence = ask(group, client, Long.MAX_VALUE).handle(
        (nothing, failure) -> Optional.ofNullable(failure).filter(GroupClocks::isSilence)
            .map(cause -> group + ": " + Surroundings.reason(cause)));
    Question question = new Question(now, silence.thenAccept(any -> {}), silence);
    asked.put(group, question);
    if (!silence.isDone()) {
      surroundings.after(PATIENCE_MILLIS, () -> question.over().complete(null));
    }
    return question;
  }

  private CompletableFuture<Void> ask(
      String group, TypedClient<? extends Transactions.In> client, long firstAnswer) {
    return surroundings
        .ask(() -> client.queryAsync(ReadMode.LINEARIZABLE, InstanceId.NONE, new AskWhereabouts()))
        .thenCompose(place -> {
          long now = surroundings.monotonicMillis();
          long since = Math.min(firstAnswer, now);
          if (place.timeMillis() > 0) {
            offsets.put(group, place.timeMillis() - now);
          }
          if (place.hosts() != 0 && !place.extended() && !places.containsKey(group)
              && now - since < PATIENCE_MILLIS) { // a new group is about to raise its log format
            CompletableFuture<Void> later = new CompletableFuture<>();
            surroundings.after(LockWait.LONGEST_PAUSE_MILLIS, () -> later.complete(null));
            return later.thenCompose(due -> ask(group, client, since));
          }
          places.put(group, place);
          return CompletableFuture.completedFuture(null);
        });
  }

  /** An earlier release refuses the question, which is an answer, too. */
  private static boolean isSilence(Throwable failure) {
    return failure.getCause() instanceof TimeoutException
        || failure.getCause() instanceof RequestFailedException failed && failed.isRetryable();
  }

  private CompletableFuture<Optional<String>> silence(Map<String, Question> questions) {
    CompletableFuture<Optional<String>> first = CompletableFuture.completedFuture(Optional.empty());
    for (Map.Entry<String, Question> one : questions.entrySet()) {
      if (!places.containsKey(one.getKey()) && mayBeLocal(questions.keySet(), true)) {
        first = first.thenCombine(one.getValue().silence(), (known, next) -> known.or(() -> next));
      }
    }
    return first;
  }

  /** The next transaction asks them again: a log time can jump when its group starts. */
  void doubt(List<String> groups) {
    groups.forEach(asked::remove);
  }
}
