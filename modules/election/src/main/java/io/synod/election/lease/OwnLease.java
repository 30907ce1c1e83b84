package io.synod.election.lease;

import io.synod.api.effect.Clock;
import io.synod.api.election.LeaderSupport;
import io.synod.api.model.NodeId;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The lease on leadership of this node: its requests, the voters that have granted it, and until
 * when on this node's clock, counted from the sending of each request.
 */
final class OwnLease {
  private static final int MAX_OPEN = 64;

  private final Clock clock;
  private final long origin;
  private final long usableNanos;
  private final TreeMap<Long, Long> askedAt = new TreeMap<>();
  private final Map<NodeId, Long> until = new TreeMap<>();
  /**
   * The number of the last request. It starts at a random value, so that answers to requests from
   * before a restart do not match.
   */
  private long number;
  private long wantedSince = -1;

  OwnLease(Clock clock, long usableNanos, long firstNumber) {
    this.clock = clock;
    this.origin = clock.nanos();
    this.usableNanos = usableNanos;
    this.number = firstNumber;
  }

  private long now() {
    return clock.nanos() - origin;
  }

  /** Records a request that is sent now, and returns its number. */
  long ask() {
    long now = now();
    wantedSince = wantedSince < 0 ? now : wantedSince;
    askedAt.put(++number, now);
    if (askedAt.size() > MAX_OPEN) {
      askedAt.pollFirstEntry();
    }
    return number;
  }

  /** Whether voters may have granted a lease to this node. */
  boolean open() {
    return !askedAt.isEmpty();
  }

  void granted(NodeId by, long request) {
    Long then = askedAt.get(request);
    if (then != null) {
      until.merge(by, then + usableNanos, Math::max);
    }
  }

  /** Whether enough voters have granted the lease and it is valid now. */
  boolean holds(LeaderSupport support) {
    long now = now();
    Set<NodeId> granting = new TreeSet<>();
    until.forEach((id, end) -> {
      if (now < end) {
        granting.add(id);
      }
    });
    boolean held = support.leases(granting);
    wantedSince = held ? now : wantedSince;
    return held;
  }

  /** Whether this node has requested the lease for this time without holding it. */
  boolean unsuccessfulFor(long nanos) {
    return wantedSince >= 0 && now() - wantedSince >= nanos;
  }

  /** Ends the lease. Returns the number of the last request, by which voters identify it. */
  long end() {
    askedAt.clear();
    until.clear();
    wantedSince = -1;
    return number;
  }
}
