package io.synod.api.plugin;

/** Lets the default of one key follow the value of another. */
public final class SettingDefaults {
  private SettingDefaults() {}

  /** These settings, with that value for the key if it is not given and would have a lower one. */
  public static <T, V extends Comparable<V>> Settings atLeast(
      Settings settings, Setting<T> key, V least) {
    if (settings.has(key) || !key.type().isInstance(least)) {
      return settings;
    }
    @SuppressWarnings("unchecked") // both have the type of the key
    V usual = (V) settings.get(key);
    T value = key.type().cast(least);
    return usual.compareTo(least) < 0 && key.legal().test(value) ? settings.with(key, value)
        : settings;
  }
}
