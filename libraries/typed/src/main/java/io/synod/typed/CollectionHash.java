package io.synod.typed;

import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * A hash of 64 bits for the encoded elements of a collection. It finds differences that faults
 * cause, not forged ones, so two checksums that processors compute quickly are enough.
 */
final class CollectionHash {
  private final CRC32 high = new CRC32();
  private final CRC32C low = new CRC32C();
  private final boolean ordered;
  private long value;

  /** {@code ordered} says whether the order of the elements counts. */
  CollectionHash(boolean ordered) {
    this.ordered = ordered;
  }

  void add(byte[] bytes, int from, int length) {
    high.reset();
    high.update(bytes, from, length);
    low.reset();
    low.update(bytes, from, length);
    long element = high.getValue() << Integer.SIZE | low.getValue();
    value = ordered ? mixed(value + element) : value + mixed(element);
  }

  /** With the constants of SplitMix64. Checksums are linear, so two changes could cancel out. */
  private static long mixed(long bits) {
    long once = (bits ^ bits >>> 30) * 0xbf58476d1ce4e5b9L;
    long twice = (once ^ once >>> 27) * 0x94d049bb133111ebL;
    return twice ^ twice >>> 31;
  }

  long value() {
    return value;
  }
}
