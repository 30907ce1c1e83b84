package io.synod.runtime.node.members;

import io.synod.api.effect.Timers;
import io.synod.node.NodeCore;
import io.synod.runtime.node.loop.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Makes another member lead before this node is closed. The others would notice only by its silence
 * that they need a new leader.
 */
public final class LeadershipTransfer {
  private static final long MAX_SECONDS = 1;
  private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final EventLoop loop;
  private final NodeCore core;
  private final Timers timers;
  private final CompletableFuture<Void> done = new CompletableFuture<>();
  private boolean begun;

  public LeadershipTransfer(EventLoop loop, NodeCore core, Timers timers) {
    this.loop = loop;
    this.core = core;
    this.timers = timers;
  }

  /**
   * Blocks until this node does not lead and another one does, or none can, or {@code ended} is
   * completed; for a second at most. Any thread except the loop may call.
   */
  public void await(CompletableFuture<?> ended) {
    loop.post(this::begin);
    try {
      CompletableFuture.anyOf(done, ended).get(MAX_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      return; // the others elect a leader when they hear no more of this one
    }
  }

  private void begin() {
    if (begun) {
      return;
    }
    begun = true;
    if (core.succession().leave()) {
      check();
    } else {
      done.complete(null);
    }
  }

  private void check() {
    if (core.succession().awaitsSuccessor()) {
      timers.after(CHECK_NANOS, this::check);
    } else {
      done.complete(null);
    }
  }
}
