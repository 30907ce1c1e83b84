package io.synod.runtime.config;

import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The sources of a configuration, besides the defaults.
 *
 * @deprecated Use {@link ConfigurationInputs}.
 */
@Deprecated
public record Inputs(
    Optional<Path> file, Map<String, String> overrides, Map<String, String> environment) {
  /** Copies the maps. */
  public Inputs {
    overrides = Collections.unmodifiableMap(new LinkedHashMap<>(overrides));
    environment = Map.copyOf(environment);
  }

  /** A file, with the environment of this process. */
  public static Inputs of(Path file, Map<String, String> overrides) {
    return new Inputs(Optional.of(file), overrides, System.getenv());
  }

  /** The environment of this process, without a file. */
  public static Inputs of(Map<String, String> overrides) {
    return new Inputs(Optional.empty(), overrides, System.getenv());
  }
}
