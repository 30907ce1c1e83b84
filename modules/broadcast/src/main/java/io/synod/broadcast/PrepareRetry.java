package io.synod.broadcast;

import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.consensus.RoundBasedConsensus.Status;
import io.synod.api.effect.Timers;
import io.synod.api.model.InstanceId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Repeats phase 1 with higher ballots while this node is the elected leader (figure 9). After a
 * refusal it waits for a random time that grows, so that two leaders do not prevent each other's
 * progress forever.
 */
final class PrepareRetry {
  private static final long PAUSE_NANOS = 2 * Durations.ROUND_TRIP;
  private static final int PROMPT_RETRIES = 2;
  /** With quick acceptors, pauses grow no further. */
  private static final long LONG_PAUSE_NANOS = 32 * PAUSE_NANOS;
  /** A new leader needs up to so many round trips before it has decided a command. */
  private static final int ROUND_TRIPS = 8;
  /** A shorter leadership is part of a duel: the rival needs a longer pause to end it. */
  private static final long LASTING_NANOS = Duration.ofSeconds(1).toNanos();

  private final NodeContext context;
  private final RoundBasedConsensus consensus;
  private final Supplier<InstanceId> decided;
  private boolean elected;
  /** Whether the read of this attempt has ended, and has shown decisions that are not here. */
  private boolean lacksDecisions;
  private int refusals;
  private long boundOfPause;
  private long begunAt;
  private long readyAt;
  private Timers.Timer pause;

  PrepareRetry(
      NodeContext context, RoundBasedConsensus consensus, Supplier<InstanceId> decided) {
    this.context = context;
    this.consensus = consensus;
    this.decided = decided;
  }

  void elected(boolean leading) {
    if (elected == leading) {
      return;
    }
    elected = leading;
    refusals = 0;
    cancelPause();
    if (leading) {
      begin();
    } else if (consensus.status() != Status.IDLE) {
      consensus.resign();
    }
  }

  void ready() {
    readyAt = context.clock().nanos();
  }

  /**
   * The first refusal usually only means that an acceptor knew a higher ballot: tries again at
   * once.
   */
  void refused(boolean wasReady) {
    if (!elected) {
      return;
    }
    long now = context.clock().nanos();
    // The rival has the same acceptors, so this phase 1 shows how much time it needs.
    long needed = ROUND_TRIPS * ((wasReady ? readyAt : now) - begunAt);
    boolean hasLasted = wasReady && now - readyAt >= Math.max(LASTING_NANOS, needed);
    refusals = hasLasted ? 1 : refusals + 1;
    cancelPause();
    boundOfPause = Math.min(
        2 * (refusals == 1 ? PAUSE_NANOS : boundOfPause), Math.max(LONG_PAUSE_NANOS, needed));
    boolean atOnce = refusals == 1 && !wasReady;
    long nanos = atOnce ? 0 : context.random().nextLong(boundOfPause / 2, boundOfPause);
    // A duel that goes on must not add to the load of a host.
    TimerKind kind = refusals <= PROMPT_RETRIES ? TimerKind.DEADLINE : TimerKind.RETRANSMISSION;
    pause = kind.after(context.timers(), nanos, this::begin);
  }

  void decisionsMissing() {
    lacksDecisions = true;
  }

  /**
   * The acceptor that knew the missing decisions may have failed since its promise. A read quorum
   * without it still has the votes for them, so this node reads again.
   */
  void fetchUnanswered() {
    if (lacksDecisions && consensus.status() == Status.PREPARING) {
      consensus.resign();
      begin();
    }
  }

  private void begin() {
    pause = null;
    if (elected && consensus.status() == Status.IDLE) {
      begunAt = context.clock().nanos();
      lacksDecisions = false;
      consensus.lead(decided.get().next());
    }
  }

  private void cancelPause() {
    if (pause != null) {
      pause.cancel();
      pause = null;
    }
  }
}
