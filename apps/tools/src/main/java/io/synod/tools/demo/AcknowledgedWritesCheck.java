package io.synod.tools.demo;

import io.synod.api.replication.ReadOutcome;
import io.synod.testkit.cluster.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Compares the acknowledged increments with the state of every replica.
 *
 * @param lost acknowledged increments that are missing at some replica, and counters with a wrong
 *     sum
 * @param duplicated increments that some replica applied more than once
 * @param agree whether all replicas have the same state
 * @param silent replicas that did not answer in time
 * @param state the state of the first replica that answered
 */
record AcknowledgedWritesCheck(long lost, long duplicated, boolean agree, List<String> silent,
    Ledger state) {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration LITTLE_TIMEOUT = Duration.ofSeconds(1);
  private static final long PAUSE_MILLIS = 50;

  /** Reads the state of each replica, by name, after it has applied everything acknowledged. */
  interface States {
    Map<String, Optional<byte[]>> read(ClientStatistics statistics) throws InterruptedException;
  }

  /**
   * Commands with an unknown outcome may still reach one replica before another, so different
   * states are read again for some time.
   */
  static AcknowledgedWritesCheck of(States replicas, ClientStatistics statistics)
      throws InterruptedException {
    return Wait.until(statistics.indeterminateCount() == 0 ? LITTLE_TIMEOUT : TIMEOUT, PAUSE_MILLIS,
        () -> once(replicas, statistics), AcknowledgedWritesCheck::agree);
  }

  private static AcknowledgedWritesCheck once(States replicas, ClientStatistics statistics)
      throws InterruptedException {
    List<String> silent = new ArrayList<>();
    List<byte[]> states = new ArrayList<>();
    replicas.read(statistics)
        .forEach((name, state) -> state.ifPresentOrElse(states::add, () -> silent.add(name)));
    boolean agree = silent.isEmpty()
        && states.stream().allMatch(state -> Arrays.equals(state, states.get(0)));
    return compare(states, silent, agree, statistics);
  }

  private static AcknowledgedWritesCheck compare(
      List<byte[]> states, List<String> silent, boolean agree, ClientStatistics statistics) {
    long lost = states.isEmpty() ? statistics.increments() : 0;
    long duplicated = 0;
    Ledger first = null;
    for (byte[] bytes : states) {
      Ledger ledger = Ledger.of(bytes);
      first = first == null ? ledger : first;
      lost = Math.max(lost, lost(ledger, statistics));
      duplicated = Math.max(duplicated, ledger.duplicates());
    }
    return new AcknowledgedWritesCheck(lost, duplicated, agree, silent, first);
  }

  static long lost(Ledger ledger, ClientStatistics statistics) {
    long missing = Math.abs(ledger.sum() - ledger.effects());
    for (int client = 0; client < statistics.clients(); client++) {
      missing += statistics.acknowledged(client).missingIn(ledger.applied(client));
    }
    return missing;
  }

  /** The answer to a read of the whole state; empty if there is none in time. */
  static Optional<byte[]> state(CompletionStage<ReadOutcome> read) throws InterruptedException {
    try {
      ReadOutcome outcome = read.toCompletableFuture().get(10, TimeUnit.SECONDS);
      return outcome instanceof ReadOutcome.Answer answer
          ? Optional.of(answer.result()) : Optional.empty();
    } catch (ExecutionException | TimeoutException e) {
      return Optional.empty();
    }
  }
}
