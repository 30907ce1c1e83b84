package io.synod.server.kv;

/** A value, and the log time at which it ends. Immutable. */
interface Entry {
  /** May read the disk. */
  byte[] value();

  int length();

  long deadline();

  /** The same value with another deadline. */
  Entry until(long other);

  static Entry of(byte[] value, long deadline) {
    return new InHeap(value, deadline);
  }

  /** Whether there is an entry, and it has a time to live. */
  static boolean ends(Entry entry) {
    return entry != null && entry.deadline() != KeyValueStore.NEVER;
  }

  /** One whose value is at hand. */
  record InHeap(byte[] value, long deadline) implements Entry {
    @Override
    public int length() {
      return value.length;
    }

    @Override
    public Entry until(long other) {
      return new InHeap(value, other);
    }
  }
}
