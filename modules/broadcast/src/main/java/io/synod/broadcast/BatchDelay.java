package io.synod.broadcast;

import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;

/**
 * Decides whether the next batch waits a little. Callers that have just received an answer often
 * send their next command at once, and can join the batch. Without this delay, two groups of
 * callers would take turns, and each would wait for the other group's instance. The delay is a
 * small part of the duration of an instance. It ends early when as many messages are waiting as can
 * be expected.
 */
final class BatchDelay {
  private static final int PART = 8;
  /** Limits the delay after an instance that took long. */
  private static final long MAX_NANOS = 2 * Durations.ROUND_TRIP;

  private final NodeContext context;
  private long proposedNanos;
  private int proposed;
  private int expected;
  private long untilNanos;

  BatchDelay(NodeContext context) {
    this.context = context;
  }

  /** An instance with this number of messages was proposed while no other one was running. */
  void proposed(int messages) {
    proposedNanos = context.clock().nanos();
    proposed = messages;
    expected = 0;
  }

  /** The instance is decided, and this number of messages is waiting. */
  void decided(int waiting) {
    if (waiting > 0 && proposed > 0) { // otherwise an earlier leader proposed it
      long now = context.clock().nanos();
      long max = Math.min(MAX_NANOS, (now - proposedNanos) / PART);
      untilNanos = now + max;
      expected = proposed + waiting;
      TimerKind.DEADLINE.after(context.timers(), max, () -> {});
    }
    proposed = 0;
  }

  /** Whether the next batch should wait for more than the {@code waiting} messages. */
  boolean shouldWait(int waiting) {
    return waiting < expected && context.clock().nanos() - untilNanos < 0;
  }
}
