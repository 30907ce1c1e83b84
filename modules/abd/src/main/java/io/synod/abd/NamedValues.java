package io.synod.abd;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The content of a help register: names and values in turn, each after its length in 4 bytes. */
final class NamedValues {
  private NamedValues() {}

  /** These names with empty values. */
  static SortedMap<String, byte[]> onlyNames(Collection<String> names) {
    SortedMap<String, byte[]> values = new TreeMap<>();
    names.forEach(name -> values.put(name, new byte[0]));
    return values;
  }

  static long size(Map<String, byte[]> values) {
    return values.entrySet().stream().mapToLong(each ->
        2L * Integer.BYTES + each.getKey().getBytes(UTF_8).length + each.getValue().length).sum();
  }

  static byte[] encode(SortedMap<String, byte[]> values) {
    ByteBuffer out = ByteBuffer.allocate(Math.toIntExact(size(values)));
    values.forEach((name, value) -> {
      byte[] text = name.getBytes(UTF_8);
      out.putInt(text.length).put(text).putInt(value.length).put(value);
    });
    return out.array();
  }

  /** Stands for values that are too large for a register. */
  static byte[] tooLarge() {
    return new byte[1];
  }

  /** Empty for {@link #tooLarge} and for all other bytes that are no list of values. */
  static Optional<SortedMap<String, byte[]>> decode(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    SortedMap<String, byte[]> values = new TreeMap<>();
    try {
      while (in.hasRemaining()) {
        values.put(new String(part(in), UTF_8), part(in));
      }
      return Optional.of(values);
    } catch (BufferUnderflowException e) {
      return Optional.empty();
    }
  }

  private static byte[] part(ByteBuffer in) {
    int length = in.getInt();
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] part = new byte[length];
    in.get(part);
    return part;
  }
}
