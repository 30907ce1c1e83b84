package io.synod.server.resp;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/** Remembers when this host has ceased to be the announced one for each shard. Thread-safe. */
final class Handovers {
  private final AtomicLongArray lostAt;
  private final Set<Integer> claimed = ConcurrentHashMap.newKeySet();
  private Set<Integer> own = Set.of();
  private volatile long version;

  Handovers(int shards) {
    this.lostAt = new AtomicLongArray(shards);
  }

  /** This host is announced for these shards now. */
  synchronized void observe(List<Integer> shards) {
    Set<Integer> now = Set.copyOf(shards);
    if (!now.containsAll(own)) {
      long next = version + 1;
      own.stream().filter(shard -> !now.contains(shard)).forEach(shard -> lostAt.set(shard, next));
      version = next;
    }
    now.forEach(shard -> lostAt.set(shard, 0));
    own = now;
  }

  /** A client has fetched a map in which this host has these shards. */
  void claim(List<Integer> shards) {
    claimed.addAll(shards);
  }

  boolean wasClaimed(int shard) {
    return claimed.contains(shard);
  }

  /** Rises with each handover. */
  long version() {
    return version;
  }

  /** The version in which the shard was handed over; 0 if it is announced here, or never was. */
  long lostAt(int shard) {
    return lostAt.get(shard);
  }

  /** The shards that were handed over after that version. */
  List<Integer> after(long known) {
    return IntStream.range(0, lostAt.length()).filter(shard -> lostAt(shard) > known).boxed()
        .toList();
  }
}
