package io.synod.runtime.node;

import io.synod.api.effect.Timers;
import io.synod.node.NodeCore;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.loop.Waits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Prepares an orderly stop: refuses new commands, hands the leadership over, and lets the open
 * commands end. Without that, their callers would not know the outcome, and the others would wait
 * for an election.
 */
final class Farewell {
  /** After that, the others elect a leader when they hear no more of this one. */
  private static final long SUCCESSOR_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long COMMANDS_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final EventLoop loop;
  private final NodeCore core;
  private final Timers timers;
  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private boolean begun;

  Farewell(EventLoop loop, NodeCore core, Timers timers) {
    this.loop = loop;
    this.core = core;
    this.timers = timers;
  }

  /** Blocks until that is {@code done} or has taken too long. */
  static void await(CompletableFuture<?> done) {
    // The stop answers those who still wait.
    Waits.endsWithin(done, TimeUnit.NANOSECONDS.toMillis(COMMANDS_NANOS));
  }

  /** Any thread. The result does not complete if the node has stopped before. */
  CompletableFuture<Void> begin(boolean handsOver) {
    loop.post(() -> {
      if (!begun) {
        begun = true;
        core.replication().drain(COMMANDS_NANOS);
        check(System.nanoTime() + (handsOver && core.leadership().leave() ? SUCCESSOR_NANOS : 0));
      }
    });
    return done;
  }

  private void check(long successorUntil) {
    if (core.replication().drain(COMMANDS_NANOS) && core.report().outage().isEmpty()
        || core.leadership().awaitsSuccessor() && System.nanoTime() - successorUntil < 0) {
      timers.after(CHECK_NANOS, () -> check(successorUntil));
    } else {
      core.layers().broadcast().markDecided(); // the next start need not fetch what it has
      done.complete(null);
    }
  }
}
