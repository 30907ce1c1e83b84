package io.synod.typed.commit;

import io.synod.typed.RequestFailedException.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Parts for some groups; see {@link TransactionClient#begin}. Any thread may call. */
public final class Transaction {
  private final Supplier<TransactionId> dating;
  private final Map<String, List<Part<?, ?>>> parts;
  private final TransactionClient client;
  /** For each group, how many of the attempts are known to have had no effect there. */
  private final Map<String, Integer> withoutEffect = new TreeMap<>();
  private int attempts;
  /** Null until it is needed: by then the groups may have told their log times. */
  private TransactionId id;
  /** The result, if it has ended before anything was sent. */
  private Optional<TransactionResult> unsent = Optional.empty();

  Transaction(Supplier<TransactionId> dating, Map<String, List<Part<?, ?>>> parts,
      TransactionClient client) {
    this.dating = dating;
    this.parts = parts;
    this.client = client;
  }

  /**
   * Always the same. Store it before {@link #commit} if you need the outcome after a crash of this
   * process. Its expiry then depends on the wall clock for groups that the client has never used.
   * If that clock is far from their log time, this transaction aborts, and the next one can commit.
   */
  public synchronized TransactionId id() {
    if (id == null) {
      id = dating.get();
    }
    return id;
  }

  /**
   * Sends the parts to all groups at once, and blocks until the outcome is known, for about 15 s at
   * most. So do not call it on a thread of a node or client. After an interrupt the outcome is
   * unknown, and the flag stays set. You may call it again: no part takes effect twice.
   *
   * @throws IllegalArgumentException if a group has no client; this call has then sent nothing
   */
  public TransactionResult commit() {
    return Tally.waitFor(commitAsync(), this::id);
  }

  /**
   * As {@link #commit}, without waiting. The stage does not fail. It completes on the thread that
   * completes commands, or on a timer's; do not block there.
   */
  public CompletionStage<TransactionResult> commitAsync() {
    var groups = client.groups(parts.keySet());
    return client.clocks().refresh(groups)
        .thenCompose(silence ->
            attempt(new Tally(id(), parts, groups, client.surroundings()), silence).get())
        .thenApply(this::noted).minimalCompletionStage();
  }

  /** The caller runs the result outside of the monitor, because sending may block. */
  private synchronized Supplier<CompletionStage<TransactionResult>> attempt(
      Tally tally, Optional<String> silence) {
    if (attempts == 0 && unsent.isEmpty()) {
      unsent = client.clocks().past(id).map(group -> group + ": its log time is past the expiry")
          .or(() -> silence).map(why -> TransactionResult.failed(id, Kind.UNAVAILABLE,
              why + ", so nothing was sent. Begin a new transaction",
              CompletableFuture.completedStage(true)));
    }
    if (unsent.isPresent()) {
      TransactionResult result = unsent.get();
      return () -> CompletableFuture.completedStage(result);
    } else if (isAbandoned()) {
      return tally::resolve;
    }
    boolean isFirst = ++attempts == 1;
    boolean local = client.clocks().areLocal(parts.keySet());
    return () -> tally.prepare(isFirst, local, this::hadNoEffect);
  }

  private TransactionResult noted(TransactionResult result) {
    result.failure().filter(kind -> kind == Kind.UNAVAILABLE || kind == Kind.UNKNOWN)
        .ifPresent(kind -> client.clocks().doubt(id().groups()));
    return result;
  }

  private synchronized boolean hadNoEffect(String group) {
    withoutEffect.merge(group, 1, Integer::sum);
    return isAbandoned();
  }

  /**
   * Only this object sends the parts. If no attempt has had an effect in some group, and none
   * follows, that group never votes yes. So the transaction can abort without it.
   */
  private boolean isAbandoned() {
    return withoutEffect.containsValue(attempts);
  }
}
