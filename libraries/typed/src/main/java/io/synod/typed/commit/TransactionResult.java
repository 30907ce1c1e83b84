package io.synod.typed.commit;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** What a client knows about a transaction. Any thread may call; no method blocks. */
public final class TransactionResult {
  private final Status status;
  private final String reason;
  private final Map<String, Object> values;
  private final CompletionStage<Boolean> finished;

  /** The outcome. */
  public enum Status {
    /** All votes are yes, and as durable as any command. Each part takes effect exactly once. */
    COMMITTED,
    /** No part has taken effect, or ever will. You can try a new transaction. */
    ABORTED,
    /**
     * All parts take effect, or none. A group has not answered, or the transaction has expired. Ask
     * again with {@link TransactionClient#outcome}.
     */
    UNKNOWN
  }

  TransactionResult(
      Status status, String reason, Map<String, Object> values, CompletionStage<Boolean> finished) {
    this.status = status;
    this.reason = reason;
    this.values = Map.copyOf(values);
    this.finished = finished;
  }

  /** The outcome. */
  public Status status() {
    return status;
  }

  /** For people: what the groups have said. Empty if the transaction has committed. */
  public String reason() {
    return status == Status.COMMITTED ? "" : reason;
  }

  /**
   * What {@link Part#prepare} has returned in that group. The values of all groups are those of one
   * moment. Empty unless the transaction has committed, and this call has got the first answer of
   * that group: values are not stored.
   *
   * @throws ClassCastException if the value has another type
   */
  public <R> Optional<R> value(String group, Class<R> type) {
    return Optional.ofNullable(status == Status.COMMITTED ? values.get(group) : null)
        .map(type::cast);
  }

  /**
   * Completes with true when no group has locks of this transaction any more, which is about one
   * command after the outcome. False leaves that to the {@link Finisher}s. Never fails.
   */
  public CompletionStage<Boolean> finished() {
    return finished;
  }

  @Override
  public String toString() {
    return reason().isEmpty() ? status.name() : status + " (" + reason + ")";
  }
}
