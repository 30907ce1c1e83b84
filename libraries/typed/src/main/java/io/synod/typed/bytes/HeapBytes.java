package io.synod.typed.bytes;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/** A store in the heap. */
public final class HeapBytes implements SortedBytes.Store {
  private final TreeMap<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);

  @Override
  public byte[] get(byte[] key) {
    return entries.get(key);
  }

  @Override
  public void put(byte[] key, byte[] value) {
    entries.compute(key, (same, before) -> value);
  }

  @Override
  public void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> more) {
    for (Map.Entry<byte[], byte[]> entry : entries.subMap(from, to).entrySet()) {
      if (!more.test(entry.getKey(), entry.getValue())) {
        return;
      }
    }
  }
}
