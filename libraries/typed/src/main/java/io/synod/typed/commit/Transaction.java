package io.synod.typed.commit;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** A part for each of some groups; see {@link TransactionClient#begin}. Any thread may call. */
public final class Transaction {
  private final TransactionId id;
  private final Map<String, Part<?, ?>> parts;
  private final TransactionClient client;
  /** For each group, how many of the attempts are known to have had no effect there. */
  private final Map<String, Integer> withoutEffect = new TreeMap<>();
  private int attempts;

  Transaction(TransactionId id, Map<String, Part<?, ?>> parts, TransactionClient client) {
    this.id = id;
    this.parts = parts;
    this.client = client;
  }

  /** Store it before {@link #commit} if you need the outcome after a crash of this process. */
  public TransactionId id() {
    return id;
  }

  /**
   * Sends the parts to all groups at once, and blocks until the outcome is known, for about 10 s at
   * most. So do not call it on a thread of a node or client. After an interrupt the outcome is
   * unknown, and the flag stays set. You may call it again: no part takes effect twice.
   *
   * @throws IllegalArgumentException if a group has no client; this call has then sent nothing
   */
  public TransactionResult commit() {
    return Tally.waitFor(commitAsync());
  }

  /**
   * As {@link #commit}, without waiting. The stage does not fail. It completes on the thread that
   * completes commands, or on a timer's; do not block there.
   */
  public CompletionStage<TransactionResult> commitAsync() {
    Tally tally = client.tally(id);
    return beginAttempt() ? tally.prepare(parts, this::hadNoEffect) : tally.resolve();
  }

  private synchronized boolean beginAttempt() {
    if (isAbandoned()) {
      return false;
    }
    attempts++;
    return true;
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
