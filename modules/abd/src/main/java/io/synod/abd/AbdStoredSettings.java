package io.synod.abd;

import io.synod.api.effect.Effects;
import io.synod.api.storage.DurableRecord;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What the journal says about the cluster: the settings on which a majority has agreed, and the
 * store of each member. Loop thread only.
 */
final class AbdStoredSettings {
  private final Effects effects;
  private final Map<String, String> stored = new TreeMap<>();

  AbdStoredSettings(Effects effects) {
    this.effects = effects;
  }

  void recover(DurableRecord record) {
    if (record instanceof DurableRecord.StoredSetting setting) {
      stored.put(setting.key(), setting.value());
    }
  }

  Optional<String> get(String key) {
    return Optional.ofNullable(stored.get(key));
  }

  void put(String key, String value) {
    if (!value.equals(stored.put(key, value))) {
      effects.persist(new DurableRecord.StoredSetting(key, value));
    }
  }

  /** A rewrite of the journal replaces all earlier records. */
  void rewrite() {
    stored.forEach((key, value) -> effects.persist(new DurableRecord.StoredSetting(key, value)));
  }
}
