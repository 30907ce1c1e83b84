package io.synod.api.plugin;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * A typed configuration key with a default value, a valid range and a one-line description. The key
 * table of the documentation and {@code synod config} are generated from these. Types: Integer,
 * Long (bytes, written with K, M or G), Duration (100ms, 2s), Boolean, String.
 */
public record Setting<T>(
    String key, Class<T> type, T defaultValue, String meaning, String range, Predicate<T> legal) {
  /** Refuses missing parts, and a default value outside the range. */
  public Setting {
    Objects.requireNonNull(key, "key");
    Objects.requireNonNull(meaning, "meaning");
    if (!legal.test(defaultValue)) {
      throw new IllegalArgumentException("default of " + key + " is outside " + range);
    }
  }

  /** A whole number from {@code min} to {@code max}. */
  public static Setting<Integer> integer(
      String key, int byDefault, int min, int max, String meaning) {
    return new Setting<>(key, Integer.class, byDefault, meaning, min + " to " + max,
        v -> v >= min && v <= max);
  }

  /** A number of bytes from {@code min} to {@code max}. */
  public static Setting<Long> bytes(
      String key, long byDefault, long min, long max, String meaning) {
    return new Setting<>(key, Long.class, byDefault, meaning,
        min + " to " + max + " bytes", v -> v >= min && v <= max);
  }

  /** A duration from {@code min} to {@code max}. */
  public static Setting<Duration> duration(
      String key, Duration byDefault, Duration min, Duration max, String meaning) {
    return new Setting<>(key, Duration.class, byDefault, meaning,
        min.toMillis() + "ms to " + max.toMillis() + "ms",
        v -> v.compareTo(min) >= 0 && v.compareTo(max) <= 0);
  }

  /** True or false. */
  public static Setting<Boolean> flag(String key, boolean byDefault, String meaning) {
    return new Setting<>(key, Boolean.class, byDefault, meaning, "true or false", v -> true);
  }

  /** Any text; empty means "not set". */
  public static Setting<String> text(String key, String byDefault, String meaning) {
    return new Setting<>(key, String.class, byDefault, meaning, "text", v -> true);
  }

  /** One of several words. */
  public static Setting<String> choice(
      String key, String byDefault, List<String> choices, String meaning) {
    return new Setting<>(key, String.class, byDefault, meaning,
        String.join(" | ", choices), choices::contains);
  }
}
