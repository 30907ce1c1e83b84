package io.synod.api.model;

import io.synod.api.MayGrow;
import java.util.Arrays;

/**
 * The value that one instance decides. It is encoded once, and the journal, the network and the
 * state machine use the same bytes. The first byte is its {@link Kind}. The array is shared, not
 * copied; nothing may change it after construction.
 */
public final class Value {
  /** Fills a gap in the log; delivers nothing. */
  public static final Value SKIP = new Value(new byte[] {0});

  /** The content of a value. Later releases may add kinds. */
  @MayGrow
  public enum Kind {
    /** Nothing: the no-op that fills a gap. */
    SKIP,
    /** Messages of total order broadcast, in order. */
    BATCH,
    /** The next configuration, alone in its instance. */
    RECONFIGURE
  }

  private static final Kind[] KINDS = Kind.values();

  private final byte[] bytes;

  private Value(byte[] bytes) {
    this.bytes = bytes;
  }

  /** Wraps encoded bytes; refuses an unknown kind. */
  public static Value of(byte[] bytes) {
    if (bytes.length == 0 || bytes[0] < 0 || bytes[0] >= KINDS.length) {
      throw new IllegalArgumentException("not an encoded value");
    }
    return bytes.length == 1 && bytes[0] == 0 ? SKIP : new Value(bytes);
  }

  /** What this value holds. */
  public Kind kind() {
    return KINDS[bytes[0]];
  }

  /** The encoded form; must not be changed. */
  public byte[] bytes() {
    return bytes;
  }

  /** Its length in bytes. */
  public int size() {
    return bytes.length;
  }

  @Override
  public boolean equals(Object other) {
    return other == this || other instanceof Value v && Arrays.equals(bytes, v.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  @Override
  public String toString() {
    return kind() + "[" + bytes.length + "]#" + Integer.toHexString(Arrays.hashCode(bytes));
  }
}
