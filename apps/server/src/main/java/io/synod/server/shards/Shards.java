package io.synod.server.shards;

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
}
