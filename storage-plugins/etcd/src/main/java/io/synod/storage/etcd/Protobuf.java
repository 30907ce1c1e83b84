package io.synod.storage.etcd;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/** As much of the encoding of Protocol Buffers as three requests need: numbers and bytes. */
final class Protobuf {
  private static final int NUMBER = 0;
  private static final int FIXED_64 = 1;
  private static final int BYTES = 2;
  private static final int FIXED_32 = 5;

  private Protobuf() {}

  /** Writes the fields of a message. */
  static final class Writer {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    Writer number(int field, long value) {
      varint(field << 3 | NUMBER);
      varint(value);
      return this;
    }

    Writer bytes(int field, byte[] value) {
      varint(field << 3 | BYTES);
      varint(value.length);
      out.writeBytes(value);
      return this;
    }

    Writer message(int field, Writer value) {
      return bytes(field, value.toBytes());
    }

    private void varint(long value) {
      long rest = value;
      while ((rest & ~0x7fL) != 0) {
        out.write((int) (rest & 0x7f) | 0x80);
        rest >>>= 7;
      }
      out.write((int) rest);
    }

    byte[] toBytes() {
      return out.toByteArray();
    }
  }

  /** The fields of a message. A missing field is zero or empty; of a repeated one, the last. */
  record Fields(Map<Long, Long> numbers, Map<Long, byte[]> strings) {
    static Fields of(ByteBuffer in) throws IOException {
      Fields fields = new Fields(new HashMap<>(), new HashMap<>());
      while (in.hasRemaining()) {
        long tag = varint(in);
        switch ((int) (tag & 7)) {
          case NUMBER -> fields.numbers.put(tag >>> 3, varint(in));
          case BYTES -> fields.strings.put(tag >>> 3, take(in, varint(in)));
          case FIXED_64 -> take(in, Long.BYTES);
          case FIXED_32 -> take(in, Integer.BYTES);
          default -> throw malformed();
        }
      }
      return fields;
    }

    long number(long field) {
      return numbers.getOrDefault(field, 0L);
    }

    boolean has(long field) {
      return strings.containsKey(field);
    }

    byte[] bytes(long field) {
      return strings.getOrDefault(field, new byte[0]);
    }

    Fields message(long field) throws IOException {
      return of(ByteBuffer.wrap(bytes(field)));
    }
  }

  private static long varint(ByteBuffer in) throws IOException {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE && in.hasRemaining(); shift += 7) {
      byte next = in.get();
      value |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw malformed();
  }

  private static byte[] take(ByteBuffer in, long length) throws IOException {
    if (length < 0 || length > in.remaining()) {
      throw malformed();
    }
    byte[] bytes = new byte[(int) length];
    in.get(bytes);
    return bytes;
  }

  private static IOException malformed() {
    return new IOException("the answer is malformed");
  }
}
