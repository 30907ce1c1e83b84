package io.synod.typed.commit;

import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;

/** A part for each of some groups; see {@link TransactionClient#begin}. Any thread may call. */
public final class Transaction {
  private final TransactionId id;
  private final Map<String, Part<?, ?>> parts;
  private final TransactionClient client;
  private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.NEW);

  /**
   * Only this object sends the parts. If the only request to a group has had no effect, and none
   * follows, that group never votes yes: the transaction is abandoned, and aborts without it.
   */
  private enum Stage {
    NEW, SENT, REPEATED, ABANDONED;

    Stage sending() {
      return switch (this) {
        case NEW -> SENT;
        case SENT, REPEATED -> REPEATED;
        case ABANDONED -> ABANDONED;
      };
    }
  }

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
    return stage.updateAndGet(Stage::sending) == Stage.ABANDONED ? tally.resolve()
        : tally.prepare(parts, this::abandon);
  }

  private boolean abandon() {
    return stage.compareAndExchange(Stage.SENT, Stage.ABANDONED) != Stage.REPEATED;
  }
}
