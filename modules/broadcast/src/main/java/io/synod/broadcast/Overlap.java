package io.synod.broadcast;

import io.synod.api.model.InstanceId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.TimerKind;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides whether a batch that is not full is proposed while other instances run. An instance
 * takes a round trip and some <em>work</em>, such as forces. Work is done in turn, so an earlier
 * start only makes batches smaller. Round trips do overlap. So if the round trip is the greater
 * part, the next instance starts as soon as the work for the last one should be done.
 *
 * <p>Slow disks join the votes of several instances in one force. So instances overlap there, too,
 * unless callers send their next commands soon after an answer: these are faster in one batch.
 */
final class Overlap {
  /** Limits the number of instances where work is too short to measure. */
  private static final long LEAST_NANOS = Duration.ofNanos(500_000).toNanos();
  private static final int SMOOTHING = 4;
  /** Longer work for a few commands is not that of a processor. */
  private static final long SLOW_DISK_NANOS = Duration.ofMillis(3).toNanos();
  /** Within this part of an instance, a message counts as a reaction to the last decision. */
  private static final int SOON = 4;
  private static final int MEMORY = 16;

  private final NodeContext context;
  private final int window;
  private long roundTripNanos;
  /** The smoothed time from a proposal to its decision. */
  private long instanceNanos;
  private long proposedNanos;
  private Optional<Timed> timed = Optional.empty();
  private boolean wakes;
  /** The time of the last decision, until the next message arrives. */
  private OptionalLong decidedNanos = OptionalLong.empty();
  /** Positive if most of the last decisions had no reaction. */
  private int quiet = -MEMORY;

  /** The one instance whose time is being measured. */
  private record Timed(InstanceId instance, long sinceNanos) {}

  Overlap(NodeContext context, int window) {
    this.context = context;
    this.window = window;
  }

  void roundTrip(long nanos) {
    roundTripNanos = nanos;
  }

  void proposed(InstanceId instance) {
    proposedNanos = context.clock().nanos();
    if (timed.isEmpty()) {
      timed = Optional.of(new Timed(instance, proposedNanos));
    }
  }

  void arrived() {
    if (decidedNanos.isPresent()) {
      boolean soon = context.clock().nanos() - decidedNanos.getAsLong() < instanceNanos / SOON;
      quiet = soon ? Math.max(-MEMORY, quiet - 1) : Math.min(MEMORY, quiet + 1);
      decidedNanos = OptionalLong.empty();
    }
  }

  void decided(InstanceId upTo) {
    decidedNanos = OptionalLong.of(context.clock().nanos());
    if (timed.isPresent() && !upTo.before(timed.get().instance())) {
      long took = context.clock().nanos() - timed.get().sinceNanos();
      // A pause or a lost message must not switch the overlap off for long.
      long most = 2 * instanceNanos + Math.max(LEAST_NANOS, roundTripNanos);
      instanceNanos = took < instanceNanos / 2 ? took
          : instanceNanos + (Math.min(took, most) - instanceNanos) / SMOOTHING;
      timed = Optional.empty();
    }
  }

  void stop() {
    timed = Optional.empty();
  }

  boolean pays() {
    return roundTripNanos > workNanos() || waitsForDisks();
  }

  private boolean waitsForDisks() {
    return quiet > 0 && workNanos() >= SLOW_DISK_NANOS;
  }

  private long workNanos() {
    return Math.max(LEAST_NANOS, instanceNanos - roundTripNanos);
  }

  /** Whether waiting messages should be proposed now. If that will be so later, a turn follows. */
  boolean isDue() {
    if (!pays()) {
      return false;
    }
    long spacing = Math.max(waitsForDisks() ? LEAST_NANOS : workNanos(),
        Math.max(instanceNanos, roundTripNanos) / window);
    long left = proposedNanos + spacing - context.clock().nanos();
    if (left > 0 && !wakes) {
      wakes = true;
      TimerKind.DEADLINE.after(context.timers(), left, () -> wakes = false);
    }
    return left <= 0;
  }
}
