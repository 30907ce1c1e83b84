package io.synod.abd;

import io.synod.api.abd.Tag;
import io.synod.api.message.AbdMessage.ReadAck;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Reads registers until two rounds in a row find the same tags. The registers then had these values
 * at the moment between the rounds. Equal values would not prove that, but a tag never comes back.
 *
 * @param read the atomic read of one register
 * @param names at least one, all different
 * @param maxBytes a round drops further values once it exceeds this; callers refuse that result
 * @param again asked after each round that found a change; false ends the reading
 * @param then receives the values of the registers that were ever written
 */
record DoubleCollect(
    BiConsumer<String, Consumer<ReadAck>> read, List<String> names, long maxBytes,
    BooleanSupplier again, Consumer<SortedMap<String, byte[]>> then) {

  void start() {
    collect(new TreeMap<>());
  }

  private void collect(Map<String, Tag> before) {
    Map<String, Tag> tags = new TreeMap<>();
    SortedMap<String, byte[]> values = new TreeMap<>();
    long[] kept = {0};
    for (String name : names) {
      read.accept(name, copy -> {
        tags.put(name, copy.tag());
        if (!copy.tag().equals(Tag.NONE) && kept[0] <= maxBytes) {
          kept[0] += copy.value().length;
          values.put(name, copy.value());
        }
        if (tags.size() < names.size()) {
          return;
        }
        if (names.size() == 1 || tags.equals(before)) {
          then.accept(values);
        } else if (before.isEmpty() || again.getAsBoolean()) {
          collect(tags);
        }
      });
    }
  }
}
