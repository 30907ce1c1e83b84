package io.synod.host.replica;

import io.synod.node.Activity;
import java.util.function.BooleanSupplier;

/**
 * Why a replica is awake. After work it stays so for some rounds, in which each periodic task sees
 * that work. The restart of a host brings no work, but introductions and elections in thousands of
 * groups, and their rounds would cost more than all else. So a replica that wakes only for these
 * waits with its first round, and may sleep again without any.
 */
final class Waking {
  private final Activity activity;
  private final BooleanSupplier mayWait;
  private Cause cause = Cause.WORK;

  private enum Cause {
    /** An introduction, and there was no round since. */
    INTRODUCTION,
    /** The same after a round: a message is lost or late, or a peer is down. */
    SLOW_INTRODUCTION,
    /** Anything else. Also in sleep, which a deadline may end. */
    WORK
  }

  /** {@code mayWait} says whether the replica has no other use for a round. */
  Waking(Activity activity, BooleanSupplier mayWait) {
    this.activity = activity;
    this.mayWait = mayWait;
  }

  /** The replica has started, and introduces itself. */
  void start() {
    if (mayWait.getAsBoolean() && activity.wakeSlowly()) {
      cause = Cause.INTRODUCTION;
    } else {
      activity.hurry();
    }
  }

  void on(Urgency urgency) {
    if (urgency == Urgency.ROUTINE) {
      return;
    } else if (urgency == Urgency.WORK || urgency == Urgency.UNUSUAL) {
      wake(urgency == Urgency.UNUSUAL || cause != Cause.WORK);
      cause = Cause.WORK;
    } else if (activity.isAsleep() && !activity.hasGivenUp() && mayWait.getAsBoolean()) {
      start();
    } else {
      wake(urgency == Urgency.INTRODUCTION && needsQuickRounds());
    }
  }

  private boolean needsQuickRounds() {
    return cause == Cause.WORK || cause == Cause.SLOW_INTRODUCTION && !activity.hasEnoughPeers();
  }

  private void wake(boolean quickly) {
    if (quickly) {
      activity.hurry();
    } else {
      activity.wake();
    }
  }

  void onRound() {
    if (cause == Cause.INTRODUCTION) {
      cause = Cause.SLOW_INTRODUCTION;
      wake(needsQuickRounds());
    }
  }

  void onSleep() {
    cause = Cause.WORK;
  }

  /** Whether it is awake, but has had no work since it slept or started. */
  boolean isWithoutWork() {
    return cause != Cause.WORK;
  }

  /** Whether it sleeps, or still waits with its first round. */
  boolean hasNoRounds() {
    return cause == Cause.INTRODUCTION || activity.isAsleep();
  }
}
