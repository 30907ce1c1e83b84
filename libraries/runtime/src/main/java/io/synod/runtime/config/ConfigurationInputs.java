package io.synod.runtime.config;

import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The sources of a configuration, besides the defaults.
 *
 * @param file its name ends in .properties, .yaml, .yml or .json
 * @param overrides as given by {@code -D key=value} or by the program
 * @param environment usually {@link System#getenv()}
 */
public record ConfigurationInputs(
    Optional<Path> file, Map<String, String> overrides, Map<String, String> environment) {
  public ConfigurationInputs {
    overrides = Collections.unmodifiableMap(new LinkedHashMap<>(overrides));
    environment = Map.copyOf(environment);
  }

  /** A file, with the environment of this process. */
  public static ConfigurationInputs of(Path file, Map<String, String> overrides) {
    return new ConfigurationInputs(Optional.of(file), overrides, System.getenv());
  }

  /** The environment of this process, without a file. */
  public static ConfigurationInputs of(Map<String, String> overrides) {
    return new ConfigurationInputs(Optional.empty(), overrides, System.getenv());
  }
}
