package io.synod.broadcast;

import io.synod.api.effect.Timers;
import io.synod.api.message.BroadcastMessage.Decided;
import io.synod.api.model.Ballot;
import io.synod.api.plugin.NodeContext;
import java.time.Duration;

/**
 * Tells the other nodes what this leader has decided. The next proposal does that for free, so a
 * message of its own leaves at once only if somebody probably waits for the decision.
 */
final class DecisionAnnouncer {
  /** After a command or a read of another node, more of them are expected for this time. */
  private static final long AWAITED_NANOS = Duration.ofSeconds(1).toNanos();
  private static final long ANNOUNCED_WITHIN_NANOS = Duration.ofMillis(2).toNanos();

  private final NodeContext context;
  private final ProgressTracker tracker;
  private final Learner learner;
  /** The ballot of the decisions that are not announced yet; null if there are none. */
  private Ballot announceIn;
  /** Null unless a decision waits for the next proposal to report it. */
  private Timers.Timer announcement;
  private long awaitedUntil;

  DecisionAnnouncer(NodeContext context, ProgressTracker tracker, Learner learner) {
    this.context = context;
    this.tracker = tracker;
    this.learner = learner;
    this.awaitedUntil = context.clock().nanos();
  }

  /** Called before the learner gets decisions of {@code ballot}. */
  void beforeDecisions(Ballot ballot) {
    continuesIn(ballot);
    announceIn = ballot;
  }

  /**
   * The leader now uses {@code ballot}. A message reports only the decisions of its own ballot, so
   * the followers would have to fetch the values of an earlier one, although they have them.
   */
  void continuesIn(Ballot ballot) {
    if (announceIn != null && !announceIn.equals(ballot)) {
      announce();
    }
  }

  /** A caller at another node waits for decisions. */
  void awaited() {
    announce();
    awaitedUntil = context.clock().nanos() + AWAITED_NANOS;
  }

  /**
   * Announces the decisions of this turn, now or soon.
   *
   * @param piggybacked whether a proposal of this turn has reported them
   * @param changing whether a change of the members is under way
   */
  void endOfTurn(boolean piggybacked, boolean changing) {
    if (announceIn == null) {
      return;
    }
    if (piggybacked) {
      cancel();
    } else if (changing || context.clock().nanos() - awaitedUntil < 0) {
      announce();
    } else if (announcement == null) {
      announcement = context.timers().lazily(ANNOUNCED_WITHIN_NANOS, this::announce);
    }
  }

  /** Sends what is not announced yet to all nodes. */
  void announce() {
    if (announceIn != null) {
      tracker.tell(new Decided(announceIn, learner.decided()));
      cancel();
    }
  }

  void cancel() {
    announceIn = null;
    if (announcement != null) {
      announcement.cancel();
      announcement = null;
    }
  }
}
