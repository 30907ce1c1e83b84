package io.synod.typed.commit;

import io.synod.typed.TypedClient;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Changes several groups atomically. They may be in one cluster of hosts or in separate clusters,
 * and may have different states. Immutable, with no thread or storage; any thread may call.
 */
public final class TransactionClient {
  private static final Duration USUAL_LIFETIME = Duration.ofSeconds(30);
  private static final Duration MAX_LIFETIME = Duration.ofHours(12);

  private final Function<String, ? extends TypedClient<? extends Transactions.In>> groups;
  private final Duration lifetime;
  private final Surroundings surroundings;

  /**
   * A client whose transactions have a lifetime of 30 s.
   *
   * @param groups the client of the group with a name, or null. Called often and by any thread, and
   *     must not block. A name must mean the same group for all clients and finishers
   */
  public TransactionClient(
      Function<String, ? extends TypedClient<? extends Transactions.In>> groups) {
    this(groups, USUAL_LIFETIME, Surroundings.REAL);
  }

  TransactionClient(Function<String, ? extends TypedClient<? extends Transactions.In>> groups,
      Duration lifetime, Surroundings surroundings) {
    this.groups = Objects.requireNonNull(groups, "groups");
    this.lifetime = lifetime;
    this.surroundings = surroundings;
  }

  /**
   * The same with another time from {@link #begin} to the expiry. So long a transaction can be
   * prepared, and groups keep its outcome. If the clock of this process is behind a group's log
   * time by more than this, nothing commits there. Atomicity depends on no clock.
   *
   * @throws IllegalArgumentException unless it is 1 ms to 12 hours
   */
  public TransactionClient lifetime(Duration other) {
    if (other.compareTo(Duration.ofMillis(1)) < 0 || other.compareTo(MAX_LIFETIME) > 0) {
      throw new IllegalArgumentException("a lifetime is 1 ms to 12 hours, not " + other);
    }
    return new TransactionClient(groups, other, surroundings);
  }

  /**
   * Gives an id to these parts, by the names of their groups. Sends nothing, and does not block.
   *
   * @throws IllegalArgumentException if {@link TransactionId} refuses the names
   */
  public Transaction begin(Map<String, ? extends Part<?, ?>> parts) {
    Map<String, Part<?, ?>> copy = Map.copyOf(parts);
    TransactionId id = new TransactionId(surroundings.unique(),
        surroundings.timeMillis() + lifetime.toMillis(), copy.keySet().stream().sorted().toList());
    return new Transaction(id, copy, this);
  }

  /**
   * Asks for the outcome, and finishes the transaction. This aborts it if a group has not yet got
   * its part. Once the groups have forgotten it, the outcome stays unknown. Blocks and throws as
   * {@link Transaction#commit} does.
   */
  public TransactionResult outcome(TransactionId id) {
    return Tally.waitFor(outcomeAsync(id));
  }

  /** As {@link #outcome}, with a stage as that of {@link Transaction#commitAsync}. */
  public CompletionStage<TransactionResult> outcomeAsync(TransactionId id) {
    return tally(id).resolve();
  }

  Tally tally(TransactionId id) {
    Map<String, TypedClient<? extends Transactions.In>> clients = new TreeMap<>();
    id.groups().forEach(name -> clients.put(name, group(name)));
    return new Tally(id, clients, surroundings);
  }

  TypedClient<? extends Transactions.In> group(String name) {
    TypedClient<? extends Transactions.In> client = groups.apply(name);
    if (client == null) {
      throw new IllegalArgumentException("there is no client for the group '" + name + "'");
    }
    return client;
  }

  Surroundings surroundings() {
    return surroundings;
  }
}
