package io.synod.typed.bytes;

import java.util.function.BiPredicate;

/** Values by keys, which are sorted as unsigned bytes. Nobody changes the arrays. */
public interface SortedBytes {
  /** Null if there is no such key. */
  byte[] get(byte[] key);

  /**
   * Visits the entries from {@code from} to before {@code to}, until {@code more} returns false.
   * Nothing may be written meanwhile.
   */
  void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> more);

  /** Can be changed. */
  interface Store extends SortedBytes {
    /** A null value deletes the key. */
    void put(byte[] key, byte[] value);
  }
}
