package io.synod.server.shards;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** So many groups, named shard-0, shard-1, …, each with a range of the slots of Redis Cluster. */
public record Shards(int count) {
  public static final int SLOTS = 16_384;
  public static final int MAX = 1_024;

  public Shards {
    if (count < 1 || count > MAX) {
      throw new IllegalArgumentException("a cluster has 1 to " + MAX + " shards, not " + count);
    }
  }

  /** The name of its group. */
  public static String name(int shard) {
    return "shard-" + shard;
  }

  /** The inverse of {@link #name}; empty for any other group. */
  public static Optional<Integer> numberOf(String group) {
    return Optional.of(group).filter(name -> name.matches("shard-(0|[1-9][0-9]{0,3})"))
        .map(name -> Integer.parseInt(name.substring(name.indexOf('-') + 1)));
  }

  /** The shard with this slot. Stored data depends on this rule. */
  public int of(int slot) {
    return slot * count / SLOTS;
  }

  public int firstSlot(int shard) {
    return (shard * SLOTS + count - 1) / count;
  }

  public int lastSlot(int shard) {
    return firstSlot(shard + 1) - 1;
  }

  /** The shards of this cluster that have slots of that shard of another one. */
  public List<Integer> overlapping(Shards other, int shard) {
    return IntStream.rangeClosed(of(other.firstSlot(shard)), of(other.lastSlot(shard))).boxed()
        .toList();
  }
}
