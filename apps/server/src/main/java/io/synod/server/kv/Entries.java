package io.synod.server.kv;

import java.util.List;
import java.util.function.BiConsumer;

/** Where the keys of a {@link KeyValueStore} are, also those that have expired. For one thread. */
interface Entries {
  int SHARD_BITS = 12;
  int SHARDS = 1 << SHARD_BITS;

  /** The content at one moment, for another thread. */
  interface View {
    /** The entries of one shard, in the order of their keys. */
    void forEachSortedIn(int shard, BiConsumer<ByteArrayKey, Entry> then);

    void release();
  }

  /** Ends a {@link #clear}. */
  interface Cleared {
    /** Brings the content back that was cleared. */
    void undo();

    void confirm();
  }

  /** The shard of a key. */
  static int shard(ByteArrayKey key) {
    return key.hashCode() >>> Integer.SIZE - SHARD_BITS;
  }

  /** Null if there is none. */
  Entry get(ByteArrayKey key);

  /** Sets an entry, and returns the one before. Null stands for none. */
  Entry put(ByteArrayKey key, Entry entry);

  /** The entries that were replaced so far are neither read nor put again. */
  default void settle() {}

  long size();

  /** The rules for queries, which concern only this replica. */
  Scans scansOfQueries();

  /** At most {@code max} keys whose deadlines are reached, by deadline and then by key. */
  List<ByteArrayKey> expired(long now, int max);

  /** The time never goes back between calls. */
  long countExpired(long now);

  /** The first deadline after that time, or {@link KeyValueStore#NEVER}. */
  long deadlineAfter(long time);

  void forEachIn(int shard, BiConsumer<ByteArrayKey, Entry> then);

  /** As {@link #forEachIn}, in the order of the keys. */
  void forEachSortedIn(int shard, BiConsumer<ByteArrayKey, Entry> then);

  void forEach(BiConsumer<ByteArrayKey, Entry> then);

  Cleared clear();

  View view();

  /** The entries that the stream of a snapshot must have. */
  ShardedMap<Entry> inHeap();
}
