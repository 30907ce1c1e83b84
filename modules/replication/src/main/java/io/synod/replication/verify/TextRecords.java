package io.synod.replication.verify;

import io.synod.api.effect.PluginRecords;
import io.synod.api.plugin.NodeContext;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The stored records of the comparisons, as texts. Loop thread only. */
final class TextRecords {
  private final NodeContext context;
  private final PluginRecords records;

  TextRecords(NodeContext context, PluginRecords records) {
    this.context = context;
    this.records = records;
  }

  Optional<String> read(String key) {
    return records.get(key).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  void put(String key, String text) {
    records.put(key, text.getBytes(StandardCharsets.UTF_8));
  }

  void remove(String key) {
    records.remove(key);
  }

  /** Asks for an fsync, which an idle node would not make. */
  void force() {
    context.effects().afterSync(() -> {});
  }
}
