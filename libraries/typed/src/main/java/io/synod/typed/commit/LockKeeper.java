package io.synod.typed.commit;

import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.StateMachine;
import io.synod.typed.Command;
import io.synod.typed.Keys;
import io.synod.typed.Query;
import io.synod.typed.Wrapping;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Holds requests back at one replica, and gets them places in the {@link LockQueue}. Neither a
 * query nor a rejected command may change the state, so it asks for the places in notes. A client
 * therefore only has to repeat its request, and needs no right to write. The fields of this class
 * are not replicated, and decide only which notes it writes. For one thread.
 */
public final class LockKeeper {
  /** Most locks end sooner. It also leaves transactions time between the reads of a watch. */
  private static final long PLACE_AFTER_MILLIS = 2 * LockWait.LONGEST_PAUSE_MILLIS;
  /** A request that is not repeated for so long has given up. Less than a finisher's interval. */
  private static final long PLACE_MILLIS = 600;
  private static final long RENEWAL_MILLIS = PLACE_MILLIS / 4;
  private static final int MAX_KEY_BYTES = 1_024;
  private static final int MAX_IN_NOTE = 32;

  private final Ledger ledger;
  /** The requests that were held back, by {@link Waiter#name}; the most recent one is last. */
  private final Map<String, Attempts> attempts = new LinkedHashMap<>();
  /** What the next notes must say, by the same names. */
  private final Map<String, Waiter> unwritten = new LinkedHashMap<>();
  private long timeMillis;
  private boolean leads;

  private record Attempts(long firstMillis, long lastMillis) {}

  public LockKeeper(Transactions.In state) {
    this.ledger = Ledger.of(state);
  }

  /** Throws a {@link CommandRejectedException} if the command has to wait. */
  public void check(Command<?, ?> command, StateMachine.Context log) {
    timeMillis = log.timeMillis();
    if (Wrapping.content(command) instanceof Prepare prepare) {
      checkTurn(prepare, log);
      return;
    }
    try {
      ledger.requireUnlocked(command, log);
    } catch (CommandRejectedException e) {
      heldBack(command, log);
      throw e;
    }
  }

  /** A Prepare that passes may still vote no, or be a repetition. */
  private void checkTurn(Prepare prepare, StateMachine.Context log) {
    String transaction = prepare.id().key();
    if (!Ledger.isExtended(log) || ledger.entries().containsKey(transaction)) {
      return;
    }
    LockQueue queue = new LockQueue(ledger, timeMillis);
    List<String> keys = Keys.of(prepare);
    boolean locked = queue.isLocked(keys);
    if (locked ? queue.outwaitsHolders(keys) : queue.isBehindWaiter(transaction, keys)) {
      if (leads) {
        // Without keys, a place only keeps later waiters from getting ahead.
        keep(waiter(transaction, locked ? keys : Optional.ofNullable(place(transaction))
            .map(Waiter::keys).orElse(List.of())));
      }
      ledger.requireUnlocked(prepare, log);
      throw new CommandRejectedException(Reasons.QUEUED);
    }
  }

  /** A guard has held this command or query back. */
  public void heldBack(Object request, StateMachine.Context log) {
    timeMillis = log.timeMillis();
    if (!Ledger.isExtended(log) || !speaksFor(request)
        || !new LockQueue(ledger, timeMillis).isWorthWaiting(Keys.of(request))) {
      return;
    }
    Waiter waiter = waiter("", Keys.of(request));
    forgetOldAttempts();
    long first = Optional.ofNullable(attempts.remove(waiter.name()))
        .map(Attempts::firstMillis).orElse(timeMillis);
    attempts.put(waiter.name(), new Attempts(first, timeMillis));
    if (timeMillis - first >= PLACE_AFTER_MILLIS) {
      keep(waiter);
    }
  }

  /** All guards have let it pass. Its place stays until the others in it have asked again. */
  public void passed(Object request, StateMachine.Context log) {
    timeMillis = log.timeMillis();
    forgetOldAttempts();
    if (attempts.isEmpty() || !speaksFor(request)
        || request instanceof Command<?, ?> any && Wrapping.content(any) instanceof Prepare) {
      return;
    }
    String name;
    try {
      name = waiter("", Keys.of(request)).name();
    } catch (RuntimeException | AssertionError e) {
      return; // other replicas do not ask for its keys, so this one must not fail either
    }
    Waiter place = place(name);
    long end = timeMillis + LockWait.LONGEST_PAUSE_MILLIS;
    if (attempts.remove(name) != null && place != null && place.untilMillis() > end) {
      unwritten.put(name, place.until(end));
    }
  }

  /** All replicas see a command, but only one sees a query. */
  private boolean speaksFor(Object request) {
    return leads || request instanceof Query<?, ?>;
  }

  private Waiter waiter(String transaction, List<String> keys) {
    boolean fit = keys.size() + TransactionId.bytes(keys) <= MAX_KEY_BYTES;
    return new Waiter(transaction,
        fit ? keys.stream().map(LockKeeper::asInNote).toList() : List.of(""),
        timeMillis + PLACE_MILLIS);
  }

  /** Half of a surrogate pair comes back changed, and the note would be written again and again. */
  private static String asInNote(String key) {
    return new String(key.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
  }

  /** As it will be after the notes; null if there is none. */
  private Waiter place(String name) {
    return unwritten.getOrDefault(name, ledger.queue().get(name));
  }

  private void keep(Waiter wanted) {
    Waiter place = place(wanted.name());
    if (unwritten.size() < LockQueue.MAX_PLACES && (place == null
        || !place.keys().equals(wanted.keys())
        || wanted.untilMillis() - place.untilMillis() >= RENEWAL_MILLIS)) {
      unwritten.put(wanted.name(), wanted);
    }
  }

  private void forgetOldAttempts() {
    var oldest = attempts.values().iterator();
    while (oldest.hasNext() && (timeMillis - oldest.next().lastMillis() > PLACE_MILLIS
        || attempts.size() > LockQueue.MAX_PLACES)) {
      oldest.remove();
    }
  }

  /** Whether a part from an earlier log format is prepared, which commits with any version. */
  public boolean hasPartWithoutVersion() {
    return ledger.held().values().stream().anyMatch(held -> held.version() == 0);
  }

  /** The note that is due, made of the arguments for {@link #apply}. */
  public <N> Optional<N> due(boolean isLeader, BiFunction<Long, List<Waiter>, N> note) {
    leads = isLeader;
    unwritten.values().removeIf(waiter -> timeMillis - waiter.untilMillis() > PLACE_MILLIS);
    return unwritten.isEmpty() ? Optional.empty() : Optional.of(
        note.apply(timeMillis, unwritten.values().stream().limit(MAX_IN_NOTE).toList()));
  }

  /** Applies the note of any replica. */
  public void apply(long writtenMillis, List<Waiter> waiters) {
    LockQueue queue = new LockQueue(ledger, writtenMillis);
    queue.dropExpired();
    for (Waiter waiter : waiters) {
      queue.put(waiter);
      unwritten.remove(waiter.name(), waiter);
    }
  }

  public Transactions.Summary summary(long nowMillis) {
    return new OpenTransactions(ledger, nowMillis).summary();
  }
}
