package io.synod.tools.mix;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** What a seed can draw. */
public enum Feature {
  MULTI_PAXOS, PAXOS, CRASH_STOP, DISKLESS, CHEAP_PAXOS, DISK_PAXOS, SQL, SHARED_STORAGE,
  VERTICAL_PAXOS, WITNESS, ABD,
  MAJORITY, FLEXIBLE, GRID, WEIGHTED, EXPLICIT,
  OMEGA, QUORUM_CONNECTED, LEASE, FIXED, UNSTABLE_PROCESSES, PLAIN, ROUND_TRIP,
  SIZE_1, SIZE_2, SIZE_3, SIZE_4, SIZE_5, SIZE_6,
  HOSTS, MEMBER_CHANGES, STATE_ON_DISK, CONSUMER, TYPED, TRANSACTIONS, CACHES, WATCHES, UPGRADE,
  CHAIN, FINALIZING, GOALS, SWAPS, TIMING, SMALL_LIMITS, OPERATOR, STRANGERS, SITES, SITE_RULE,
  EVERY_HOST, MANUAL_PLACEMENT;

  /** A run has at most one feature of each dimension, and any of the others. */
  enum Dimension {
    VARIANT(MULTI_PAXOS, ABD), QUORUMS(MAJORITY, EXPLICIT), ELECTION(OMEGA, ROUND_TRIP),
    SIZE(SIZE_1, SIZE_6);

    private final Feature first;
    private final Feature last;

    Dimension(Feature first, Feature last) {
      this.first = first;
      this.last = last;
    }

    Set<Feature> features() {
      return EnumSet.range(first, last);
    }
  }

  /** The name in reports; for a variant or plugin also that in a configuration. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
