package io.synod.server.kv;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Collects the replies to one command as RESP2 bytes. Stores them up to a limit and only counts the
 * rest, so that the size of a reply is known and its memory is limited.
 */
final class Replies {
  private static final int FIRST = 64;
  /** The largest Java array. */
  private static final int LARGEST = Integer.MAX_VALUE - 8;
  private static final byte[] LINE_END = {'\r', '\n'};

  private byte[] bytes = new byte[FIRST];
  private int stored;
  private long size;
  private long limit = Long.MAX_VALUE;

  /** The number of bytes that were added, stored or not. */
  long size() {
    return size;
  }

  /** From now on, stores only bytes below this size. */
  void storeUpTo(long newLimit) {
    limit = newLimit;
  }

  /** Removes everything after an earlier size. */
  void cut(long earlier) {
    size = earlier;
    stored = (int) Math.min(stored, earlier);
  }

  void ok() {
    raw(Reply.ok());
  }

  void integer(long value) {
    raw(Reply.integer(value));
  }

  /** Adds bytes, or nil for null. */
  void bulk(byte[] value) {
    if (value == null) {
      raw(Reply.nil());
      return;
    }
    bulk(value, 0, value.length);
  }

  /** Adds a part of {@code source}. */
  void bulk(byte[] source, int from, int length) {
    head('$', length, length + (long) LINE_END.length);
    add(source, from, length);
    add(LINE_END);
  }

  void bulk(String text) {
    bulk(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Adds the value of an entry, or nil for null. One that is only counted is not read. */
  void value(Entry entry) {
    if (entry == null) {
      raw(Reply.nil());
    } else {
      bulk(size + entry.length() > limit ? null : entry.value(), 0, entry.length());
    }
  }

  /** Adds the head of an array; its {@code count} elements must follow. */
  void array(int count) {
    head('*', count, 0);
  }

  void error(KvError error) {
    raw(Reply.error(error.getMessage()));
  }

  /** Adds a complete reply. */
  void raw(byte[] reply) {
    reserve(reply.length);
    add(reply);
  }

  /** For replies that {@link #append} adds later. They store no more than fits here. */
  Replies part() {
    Replies part = new Replies();
    part.storeUpTo(limit - size);
    return part;
  }

  void append(Replies part) {
    if (part.isStored()) {
      reserve(part.size);
      add(part.bytes, 0, part.stored);
    } else {
      size += part.size;
    }
  }

  /** Adds four bytes that {@link #setInt} sets later; returns their position. */
  int addInt() {
    int at = stored;
    raw(new byte[Integer.BYTES]);
    return at;
  }

  void setInt(int at, int value) {
    for (int i = 0; i < Integer.BYTES; i++) {
      bytes[at + i] = (byte) (value >>> (Integer.BYTES - 1 - i) * Byte.SIZE);
    }
  }

  /** Whether everything that was added is stored. */
  boolean isStored() {
    return stored == size;
  }

  /** The bytes added since this size; all of them must be stored. */
  byte[] since(long earlier) {
    return Arrays.copyOfRange(bytes, (int) earlier, (int) size);
  }

  /** All bytes; all of them must be stored. */
  byte[] toByteArray() {
    if (!isStored()) {
      throw new IllegalStateException(stored + " of " + size + " bytes are stored");
    }
    return stored == bytes.length ? bytes : Arrays.copyOf(bytes, stored);
  }

  private void head(char type, int number, long following) {
    byte[] digits = Reply.decimal(number);
    reserve(1 + digits.length + LINE_END.length + following);
    add(new byte[] {(byte) type});
    add(digits);
    add(LINE_END);
  }

  /**
   * Allocates space for the bytes that are added next, so that a large reply is not copied twice.
   */
  private void reserve(long more) {
    long needed = size + more;
    if (needed <= Math.min(limit, LARGEST) && needed > bytes.length) {
      long doubled = Math.min(2L * bytes.length, limit);
      bytes = Arrays.copyOf(bytes, (int) Math.min(LARGEST, Math.max(needed, doubled)));
    }
  }

  private void add(byte[] part) {
    add(part, 0, part.length);
  }

  private void add(byte[] source, int from, int length) {
    long after = size + length;
    if (after <= limit && after <= bytes.length && stored == size) {
      System.arraycopy(source, from, bytes, stored, length);
      stored += length;
    }
    size = after;
  }
}
