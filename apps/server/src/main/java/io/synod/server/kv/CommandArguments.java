package io.synod.server.kv;

import io.synod.api.format.Feature;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Reads an encoded command without copying: it finds where the arguments are. The state machine's
 * thread uses the same object for many commands. {@link #read} returns false for bytes that are not
 * a command.
 */
final class CommandArguments {
  private static final int SEVEN = 7;
  private static final int LOW = 0x7f;
  private static final int MAX_SHIFT = 28;
  private static final int KEPT_ARGUMENTS = 1_024;

  private ByteBuffer buffer;
  private int at;
  private int end;
  private int logFormat = 1;
  private Operation operation;
  private int count;
  private int[] offsets = new int[16];
  private int[] lengths = new int[16];

  /** Sets the version of the log format: operations of later versions are not commands. */
  void logFormat(int version) {
    logFormat = version;
  }

  boolean logHas(Feature feature) {
    return feature.isIn(logFormat);
  }

  /**
   * Reads the bytes from {@code from} to {@code to}; returns whether they are exactly one command.
   */
  boolean read(ByteBuffer bytes, int from, int to) {
    buffer = bytes;
    at = from;
    end = to;
    count = 0;
    operation = at < end ? Operation.of(buffer.get(at++)) : null;
    if (operation == null || operation.logFormat() > logFormat) {
      return false;
    }
    int announced = varint();
    if (announced < 0 || announced > end - at) {
      return false;
    }
    while (count < announced) {
      if (!readArgument()) {
        return false;
      }
    }
    return at == end;
  }

  /** Otherwise each idle shard of a host would keep its last command, however large. */
  void forget() {
    buffer = null;
    if (offsets.length > KEPT_ARGUMENTS) {
      offsets = new int[KEPT_ARGUMENTS];
      lengths = new int[KEPT_ARGUMENTS];
    }
  }

  private boolean readArgument() {
    int length = varint();
    if (length < 0 || length > end - at) {
      return false;
    }
    if (count == offsets.length) {
      offsets = Arrays.copyOf(offsets, count * 2);
      lengths = Arrays.copyOf(lengths, count * 2);
    }
    offsets[count] = at;
    lengths[count] = length;
    count++;
    at += length;
    return true;
  }

  private int varint() {
    int value = 0;
    for (int shift = 0; shift <= MAX_SHIFT && at < end; shift += SEVEN) {
      byte b = buffer.get(at++);
      value |= (b & LOW) << shift;
      if (b >= 0) {
        return value;
      }
    }
    return -1;
  }

  Operation operation() {
    return operation;
  }

  int count() {
    return count;
  }

  int length(int index) {
    return lengths[index];
  }

  /** A copy of an argument. */
  byte[] bytes(int index) {
    byte[] copy = new byte[lengths[index]];
    buffer.get(offsets[index], copy);
    return copy;
  }

  /** Copies an argument to a position in {@code into}. */
  void copy(int index, byte[] into, int at) {
    buffer.get(offsets[index], into, at, lengths[index]);
  }

  /** An argument as a key, copied. */
  ByteArrayKey key(int index) {
    return new ByteArrayKey(bytes(index));
  }

  /** Reads the command that is nested in an argument of {@code outer}. */
  boolean readNested(CommandArguments outer, int index) {
    int from = outer.offsets[index];
    return read(outer.buffer, from, from + outer.lengths[index]);
  }

  /** Whether an argument is this word, in upper or lower case; {@code word} is in upper case. */
  boolean is(int index, String word) {
    if (lengths[index] != word.length()) {
      return false;
    }
    for (int i = 0; i < word.length(); i++) {
      int c = buffer.get(offsets[index] + i);
      if ((c >= 'a' && c <= 'z' ? c - ('a' - 'A') : c) != word.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /** An argument as a whole number. */
  long number(int index) throws KvError {
    return Numbers.parse(bytes(index));
  }
}
