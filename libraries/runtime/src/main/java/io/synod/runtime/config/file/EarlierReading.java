package io.synod.runtime.config.file;

import io.synod.api.plugin.RenamedKeys;
import io.synod.api.plugin.Setting;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.Given;
import io.synod.runtime.config.Interpolation;
import io.synod.runtime.config.Origin;
import java.io.StringReader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.commons.configuration2.YAMLConfiguration;
import org.apache.commons.configuration2.ex.ConfigurationException;
import org.apache.commons.configuration2.interpol.ConfigurationInterpolator;
import org.apache.commons.configuration2.interpol.DefaultLookups;
import org.apache.commons.configuration2.interpol.Lookup;
import org.yaml.snakeyaml.LoaderOptions;

/**
 * What the releases up to a8a64b76 made of a configuration. YAML gave types to values without
 * quotes and dropped the first of two equal sections, and neither {@code ~} nor plain names of
 * variables were replaced. Stores that these releases have created depend on that reading.
 */
public final class EarlierReading {
  private final Catalog catalog;
  private final Map<String, Given> given;
  private final Map<String, String> file = new HashMap<>();
  private final Map<String, String> environment;

  /** {@code file} has the texts of {@link FileEntries#earlier}. */
  public EarlierReading(Catalog catalog, Map<String, Given> given, Map<String, String> file,
      Map<String, String> environment) {
    this.catalog = catalog;
    this.given = given;
    this.environment = environment;
    this.file.putAll(file);
    file.forEach((key, text) -> this.file.putIfAbsent(RenamedKeys.current(key), text));
  }

  /** The final text of a key; empty if those releases have refused it. */
  public Optional<String> text(Setting<?> setting) {
    String written = written(setting.key());
    return written.isEmpty() ? Optional.of(Catalog.defaultText(setting))
        : fill(written, environment, this::written);
  }

  /** Whether the file itself was read otherwise, and not only the references in it. */
  public boolean isRetyped(Setting<?> setting) {
    Given value = given.get(setting.key());
    return value != null && file.containsKey(setting.key())
        && !value.text().equals(written(setting.key()));
  }

  public boolean hasReference(Setting<?> setting) {
    return written(setting.key()).contains("${");
  }

  private String written(String name) {
    String key = RenamedKeys.current(name);
    Given value = given.get(key);
    Origin.Kind kind = value == null ? Origin.Kind.DEFAULT : value.origin().kind();
    if (kind.compareTo(Origin.Kind.FILE) <= 0 && file.containsKey(key)) {
      return file.get(key);
    } else if (value != null && kind != Origin.Kind.FILE) {
      return value.text();
    }
    return Optional.ofNullable(catalog.keys().get(key)).map(Catalog::defaultText).orElse(null);
  }

  /** The texts of a YAML file that is known to be within the limits. */
  static Map<String, String> ofYaml(String yaml, Map<String, FileEntries.Entry> now) {
    Map<String, String> texts = new HashMap<>();
    try {
      YAMLConfiguration configuration = new YAMLConfiguration();
      configuration.read(new StringReader(yaml), quiet());
      configuration.getKeys().forEachRemaining(key -> texts.put(
          PropertiesFile.withoutInvisibleEnds(key.replace("..", ".")),
          joined(configuration.getProperty(key))));
    } catch (ConfigurationException | RuntimeException e) {
      // The file was edited since, perhaps only in other keys.
      now.forEach((key, entry) -> texts.put(key, entry.text()));
    }
    return texts;
  }

  private static LoaderOptions quiet() {
    LoaderOptions options = new LoaderOptions();
    try {
      options.setWarnOnDuplicateKeys(false);
      return options;
    } catch (NoSuchMethodError olderVersionOfTheApplication) {
      return options;
    }
  }

  private static String joined(Object value) {
    if (value instanceof List<?> several) {
      return several.stream().map(EarlierReading::joined).collect(Collectors.joining(","));
    }
    return String.valueOf(value).strip();
  }

  /** The text with its references replaced; empty if one is unknown, or if there is no end. */
  static Optional<String> fill(
      String text, Map<String, String> environment, Function<String, String> keys) {
    if (!text.contains("${")) {
      return Optional.of(text);
    }
    Budget budget = new Budget();
    ConfigurationInterpolator interpolator = new ConfigurationInterpolator();
    interpolator.registerLookup("env", budget.limit(environment::get));
    interpolator.registerLookup("sys", budget.limit(DefaultLookups.SYSTEM_PROPERTIES.getLookup()));
    interpolator.addDefaultLookup(budget.limit(keys::apply));
    try {
      return Optional.of(text).filter(budget::allows).map(interpolator::interpolate)
          .map(String::valueOf).filter(filled -> !filled.contains("${") || !filled.contains("}"));
    } catch (IllegalStateException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The library has no limits of its own. Each reference counts like a hundred characters. */
  private static final class Budget {
    private int left = Interpolation.MAX_LENGTH;

    boolean allows(Object value) {
      left -= 100 + String.valueOf(value).length();
      return left > 0;
    }

    Lookup limit(Lookup lookup) {
      return name -> {
        Object value = lookup.lookup(name);
        if (!allows(value)) {
          throw new IllegalStateException("too many references");
        }
        return value;
      };
    }
  }
}
