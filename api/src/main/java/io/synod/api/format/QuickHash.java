package io.synod.api.format;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * A hash of 64 bits that finds differences which faults cause, not forged ones. Snapshots store its
 * results, and replicas of different releases compare them, so it must never change.
 */
public final class QuickHash {
  private static final int STRIPE = 4 * Long.BYTES;
  private static final long PRIME = 0x9E3779B185EBCA87L;
  private static final long OTHER_PRIME = 0xC2B2AE3D27D4EB4FL;
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private QuickHash() {}

  /** The hash of all these bytes. */
  public static long of(byte[] bytes) {
    return of(bytes, 0, bytes.length);
  }

  /** The hash of the bytes from one index up to, but without, the other. */
  public static long of(byte[] bytes, int from, int to) {
    long a = PRIME;
    long b = OTHER_PRIME;
    long c = 0;
    long d = -PRIME;
    int at = from;
    for (; at <= to - STRIPE; at += STRIPE) {
      a = round(a, (long) LONGS.get(bytes, at));
      b = round(b, (long) LONGS.get(bytes, at + Long.BYTES));
      c = round(c, (long) LONGS.get(bytes, at + 2 * Long.BYTES));
      d = round(d, (long) LONGS.get(bytes, at + 3 * Long.BYTES));
    }
    long all = mixed(mixed(mixed(a) ^ b) ^ c) ^ d;
    for (; at <= to - Long.BYTES; at += Long.BYTES) {
      all = round(all, (long) LONGS.get(bytes, at));
    }
    for (; at < to; at++) {
      all = round(all, bytes[at]);
    }
    return mixed(all ^ (to - from));
  }

  /** The hash of a sequence, given that of its beginning and that of its last element. */
  public static long append(long beginning, long last) {
    return mixed(beginning * PRIME ^ last);
  }

  private static long round(long lane, long input) {
    return Long.rotateLeft(lane + input * OTHER_PRIME, 31) * PRIME;
  }

  private static long mixed(long value) {
    long half = (value ^ value >>> 33) * OTHER_PRIME;
    return half ^ half >>> 29;
  }
}
