package io.synod.broadcast;

import io.synod.api.effect.Clock;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.peers.timing.Durations;
import java.util.Map;
import java.util.TreeMap;

/**
 * Slows the leader down for a joining node that works through the log. If applying limits the
 * throughput, as with a state on disk, that node is no faster than the others, and would never
 * catch up under full load. So the leader decides one instance for every two that the node gains.
 */
final class JoiningPace {
  /** Commands wait no longer, however slow the node is. */
  private static final long LONGEST_REST_NANOS = 2 * Durations.REPORT;
  /** A node that has not advanced for this time copies a snapshot, or has failed. */
  private static final long STANDS_NANOS = 10 * Durations.REPORT;
  private static final long NEAR = 8;

  /** Where a node is, since when, and how far the leader may decide. */
  private record Step(InstanceId reached, long nanos, InstanceId allowed) {}

  private final Clock clock;
  private final Map<NodeId, Step> steps = new TreeMap<>();
  private long workedNanos;

  JoiningPace(Clock clock) {
    this.clock = clock;
  }

  /** A joining node has reported. */
  void onProgress(NodeId node, InstanceId reached, InstanceId decided) {
    Step before = steps.get(node);
    if (before == null || decided.minus(reached) <= NEAR) {
      steps.put(node, new Step(reached, clock.nanos() - STANDS_NANOS, decided));
    } else if (!before.reached.equals(reached)) {
      long gained = Math.max(0, reached.minus(before.reached));
      long unused = clock.nanos() - before.nanos >= STANDS_NANOS ? 0
          : Math.max(-NEAR, Math.min(gained, before.allowed.minus(decided)));
      steps.put(node, new Step(reached, clock.nanos(), decided.plus(unused + gained / 2)));
    }
  }

  void forget(NodeId node) {
    steps.remove(node);
  }

  /** Whether the leader proposes nothing in this turn. */
  boolean rests(InstanceId decided) {
    if (steps.isEmpty()) {
      return false;
    }
    long now = clock.nanos();
    boolean rests = now - workedNanos < LONGEST_REST_NANOS && steps.values().stream()
        .anyMatch(step -> now - step.nanos < STANDS_NANOS && !decided.before(step.allowed));
    workedNanos = rests ? workedNanos : now;
    return rests;
  }
}
