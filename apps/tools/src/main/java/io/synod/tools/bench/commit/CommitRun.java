package io.synod.tools.bench.commit;

import io.synod.tools.report.Numbers;
import io.synod.typed.commit.TransactionResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** The measurements. Transactions take the accounts in turn, so that they do not conflict. */
final class CommitRun {
  static final int OUTSTANDING = 256;
  private static final int ACCOUNTS = 10_000;

  private final Banks banks;
  private final long nanos;
  private final LongAdder failed = new LongAdder();
  private long transfers;

  /**
   * Medians in microseconds.
   *
   * @param pair of one command in each group, at the same time
   * @param unlocked until both groups have also applied their parts
   * @param following of a transaction that begins as soon as another has its outcome
   */
  record Latencies(
      double command, double pair, double outcome, double unlocked, double following) {}

  CommitRun(Banks banks, int seconds) {
    this.banks = banks;
    this.nanos = TimeUnit.SECONDS.toNanos(seconds);
  }

  /** Takes the kinds in turn, so that all meet the same disk and processors. */
  Latencies latencies() {
    List<Double> command = new ArrayList<>();
    List<Double> pair = new ArrayList<>();
    List<Double> outcome = new ArrayList<>();
    List<Double> unlocked = new ArrayList<>();
    List<Double> following = new ArrayList<>();
    long end = System.nanoTime() + nanos;
    do {
      long began = System.nanoTime();
      banks.command();
      command.add(microsSince(began));

      began = System.nanoTime();
      banks.commandInEach();
      pair.add(microsSince(began));
      began = System.nanoTime();
      TransactionResult result = transfer().join();
      outcome.add(microsSince(began));
      result.finished().toCompletableFuture().join();
      unlocked.add(microsSince(began));
      transfer().join();
      began = System.nanoTime();
      result = transfer().join();
      following.add(microsSince(began));
      result.finished().toCompletableFuture().join();
    } while (System.nanoTime() - end < 0);
    return new Latencies(Numbers.median(command), Numbers.median(pair), Numbers.median(outcome),
        Numbers.median(unlocked), Numbers.median(following));
  }

  /** Committed transactions a second. */
  double throughput() throws InterruptedException {
    Semaphore room = new Semaphore(OUTSTANDING);
    long before = transfers - failed();
    long began = System.nanoTime();
    while (System.nanoTime() - began < nanos) {
      room.acquire();
      transfer().thenCompose(TransactionResult::finished).thenRun(room::release);
    }
    room.acquire(OUTSTANDING);
    return (transfers - failed() - before) * 1e6 / microsSince(began);
  }

  /** How many transactions were aborted, or had an unknown outcome. */
  long failed() {
    return failed.sum();
  }

  private CompletableFuture<TransactionResult> transfer() {
    return banks.transfer(transfers++ % ACCOUNTS).thenApply(result -> {
      failed.add(result.status() == TransactionResult.Status.COMMITTED ? 0 : 1);
      return result;
    });
  }

  private static double microsSince(long began) {
    return (System.nanoTime() - began) / 1e3;
  }
}
