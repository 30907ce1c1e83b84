package io.synod.typed.commit;

import io.synod.api.node.NodeListener;
import io.synod.typed.TypedClient;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Finishes the transactions that clients have left in one group, and deletes expired records. Give
 * one to {@link io.synod.api.node.Node#addListener} of each replica. It works while that replica
 * leads; several at once do no harm.
 *
 * <p>It has no thread and never blocks. In each interval it reads its own replica, from the common
 * pool. It writes to logs only while the group has records. Any thread may call.
 */
public final class Finisher implements NodeListener {
  private final TypedClient<? extends Transactions.In> own;
  private final TransactionClient others;
  private final long intervalMillis;
  /** Changes with each gain and loss of leadership, which ends the earlier series of rounds. */
  private final AtomicLong term = new AtomicLong();
  private volatile List<String> problems = List.of();

  /** With an interval of 1 s. */
  public Finisher(TypedClient<? extends Transactions.In> own, TransactionClient others) {
    this(own, others, Duration.ofSeconds(1));
  }

  /**
   * A finisher that does nothing until its replica leads.
   *
   * @param own a client of this replica
   * @param others must reach each group that shares a transaction with this one, and may write
   * @param interval the pause between two rounds. A transaction may also be aborted if one group
   *     gets its part so much later than another
   * @throws IllegalArgumentException unless the interval is 1 ms to 1 hour
   */
  public Finisher(
      TypedClient<? extends Transactions.In> own, TransactionClient others, Duration interval) {
    if (interval.compareTo(Duration.ofMillis(1)) < 0
        || interval.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException("an interval is 1 ms to 1 hour, not " + interval);
    }
    this.own = Objects.requireNonNull(own, "own");
    this.others = Objects.requireNonNull(others, "others");
    this.intervalMillis = interval.toMillis();
  }

  /** For people: what has failed in the last round. The next round tries it again. */
  public List<String> problems() {
    return problems;
  }

  @Override
  public void leadershipGained(long fencingToken) {
    schedule(term.incrementAndGet());
  }

  @Override
  public void leadershipLost() {
    term.incrementAndGet();
  }

  private void schedule(long since) {
    others.surroundings().after(intervalMillis, () -> {
      if (term.get() == since) {
        new FinisherRound(own, others, intervalMillis).run().thenAccept(found -> {
          problems = found;
          schedule(since);
        });
      }
    });
  }
}
