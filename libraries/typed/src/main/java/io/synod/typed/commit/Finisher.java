package io.synod.typed.commit;

import io.synod.api.node.NodeListener;
import io.synod.typed.TypedClient;
import io.synod.typed.commit.FinisherRound.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Finishes the transactions that clients have left in one group, and deletes expired records. Each
 * replica starts one by itself, which knows the groups of its hosts by their names. For separate
 * clusters, other names or another interval, give one to {@link io.synod.api.node.Node#addListener}
 * of each replica; it takes the place of that one. It works while its replica leads; several at
 * once do no harm.
 *
 * <p>It never blocks. In each interval it reads its own replica, on a thread of this library. It
 * writes to logs only while the group has records. Any thread may call.
 *
 * <p>You also need your own if a transaction includes a group of another cluster that has the name
 * of a group in these hosts. The automatic one cannot abort it, so its locks would stay. A group
 * can quiesce only after its records have expired.
 */
public final class Finisher implements NodeListener {
  static final Duration USUAL_INTERVAL = Duration.ofSeconds(1);

  private final TypedClient<? extends Transactions.In> own;
  private final TransactionClient others;
  private final long intervalMillis;
  private final Duty duty;
  /** Changes with each gain and loss of leadership, which ends the earlier series of rounds. */
  private final AtomicLong term = new AtomicLong();
  private volatile List<Problem> problems = List.of();

  /** With an interval of 1 s. */
  public Finisher(TypedClient<? extends Transactions.In> own, TransactionClient others) {
    this(own, others, USUAL_INTERVAL);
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
    this(own, others, interval, Duty.ALL);
  }

  Finisher(TypedClient<? extends Transactions.In> own, TransactionClient others, Duration interval,
      Duty duty) {
    if (interval.compareTo(Duration.ofMillis(1)) < 0
        || interval.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException("an interval is 1 ms to 1 hour, not " + interval);
    }
    this.own = Objects.requireNonNull(own, "own");
    this.others = Objects.requireNonNull(others, "others");
    this.intervalMillis = interval.toMillis();
    this.duty = duty;
  }

  /** For people: what has failed in the last round. The next round tries it again. */
  public List<String> problems() {
    return problems.stream().map(Problem::text).toList();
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
    duty.whenNeeded(() -> planRound(since));
  }

  private void planRound(long since) {
    others.surroundings().after(intervalMillis, () -> {
      if (term.get() == since) {
        new FinisherRound(own, others, intervalMillis, duty).run().thenAccept(found -> {
          if (problems.stream().noneMatch(Problem::concernsOthers)) {
            found.stream().filter(Problem::concernsOthers).findFirst().map(Problem::text)
                .ifPresent(duty::warn);
          }
          problems = found;
          schedule(since);
        });
      }
    });
  }
}
