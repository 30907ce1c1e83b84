package io.synod.host.journal;

/**
 * Records that are deleted together: those from one checkpoint of the main journal to the next, or
 * all of the cold journal.
 */
final class Span {
  /** What a record costs besides its body: its header here, and a frame of the journal below. */
  private static final int OVERHEAD = 48;

  /** The position of its first record; 0 while the cold journal is empty. */
  long first;
  /** The position of its last record. */
  long last;
  long bytes;
  /** The bytes of the records that are still needed. */
  long live;

  static long size(int body) {
    return (long) body + OVERHEAD;
  }

  void add(long position, long size) {
    if (bytes == 0) {
      first = position;
    }
    last = position;
    bytes += size;
  }

  boolean isEmpty() {
    return bytes == 0;
  }
}
