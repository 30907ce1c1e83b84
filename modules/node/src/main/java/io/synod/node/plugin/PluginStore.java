package io.synod.node.plugin;

import io.synod.api.effect.Effects;
import io.synod.api.effect.PluginRecords;
import io.synod.api.storage.DurableRecord.PluginRecord;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/**
 * The current records of all plugins, also of those that this node does not use. A checkpoint does
 * not clear them in a replay: the node may have crashed before it had written them again, and then
 * the older records still exist.
 */
final class PluginStore {
  /** About what a journal adds to a record, so that tiny records count, too. */
  private static final int FRAME_BYTES = 32;

  private final Map<String, Records> plugins = new TreeMap<>();
  /** Null until the journal is replayed. */
  private Effects effects;
  private IntConsumer written;

  PluginRecords open(String plugin) {
    return of(plugin);
  }

  private Records of(String plugin) {
    return plugins.computeIfAbsent(plugin, Records::new);
  }

  void apply(PluginRecord record) {
    of(record.plugin()).set(record);
  }

  void start(Effects started, IntConsumer grown) {
    effects = started;
    written = grown;
  }

  void rewrite() {
    plugins.values().forEach(records -> records.current.values().forEach(effects::persist));
  }

  /** What the record counts towards the limit of its plugin; 0 if there is none. */
  private static int size(PluginRecord record) {
    return record == null || record.value().isEmpty() ? 0
        : record.key().getBytes(StandardCharsets.UTF_8).length + record.value().get().length;
  }

  private final class Records implements PluginRecords {
    private final String plugin;
    private final Map<String, PluginRecord> current = new TreeMap<>();
    private long bytes;

    Records(String plugin) {
      this.plugin = plugin;
    }

    @Override
    public Optional<byte[]> get(String key) {
      return stored(key).map(byte[]::clone);
    }

    @Override
    public List<String> keys() {
      requireStarted();
      return List.copyOf(current.keySet());
    }

    @Override
    public void put(String key, byte[] value) {
      if (stored(key).filter(old -> Arrays.equals(old, value)).isPresent()) {
        return;
      }
      PluginRecord record = new PluginRecord(plugin, key, Optional.of(value.clone()));
      long total = bytes + size(record) - size(current.get(key));
      if (total > MAX_BYTES) {
        throw new IllegalArgumentException("the records of the plugin '" + plugin + "' would have "
            + total + " bytes, but the limit is " + MAX_BYTES + ": remove some first");
      }
      write(record);
    }

    @Override
    public void remove(String key) {
      if (stored(key).isPresent()) {
        write(new PluginRecord(plugin, key, Optional.empty()));
      }
    }

    private Optional<byte[]> stored(String key) {
      requireStarted();
      return Optional.ofNullable(current.get(key)).flatMap(PluginRecord::value);
    }

    private void write(PluginRecord record) {
      set(record);
      effects.persist(record);
      written.accept(FRAME_BYTES + size(record));
    }

    void set(PluginRecord record) {
      PluginRecord old = record.value().isPresent() ? current.put(record.key(), record)
          : current.remove(record.key());
      bytes += size(record) - size(old);
    }

    private void requireStarted() {
      if (effects == null) {
        throw new IllegalStateException("the plugin '" + plugin + "' uses its records before the"
            + " node has read its journal: do that in start(), or in a timer");
      }
    }
  }
}
