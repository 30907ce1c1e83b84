package io.synod.compatibility.surface;

import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Slot;
import io.synod.api.plugin.VariantNames;
import io.synod.rules.PublishedTypes;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.config.Variant;
import io.synod.server.ServerSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The keys of a configuration, and the values that they accept. */
final class ConfigurationKeys {
  private static final Pattern RANGE = Pattern.compile("(-?\\d+)(?:ms)? to (-?\\d+)(?:ms| bytes)?");

  private ConfigurationKeys() {}

  /** Those of a server, without the plugins of examples and tests. */
  static Listing of(PublishedTypes types) throws InvalidConfigurationException {
    List<Plugin> plugins = ServiceLoader.load(Plugin.class).stream()
        .filter(plugin -> types.all().contains(plugin.type().getNestHost()))
        .map(ServiceLoader.Provider::get).toList();
    Catalog catalog = Catalog.of(plugins, ServerSettings.all());
    Listing listing = of(List.copyOf(catalog.keys().values()));
    for (Slot slot : Slot.values()) {
      catalog.options(slot).keySet().forEach(name -> listing.add(slot.key() + " = " + name));
    }
    for (Variant variant : catalog.variants()) {
      Stream.of(variant.name(), VariantNames.otherName(variant.name()))
          .filter(name -> name != null && RuntimeSettings.VARIANT.legal().test(name))
          .forEach(name -> Variant.named(name).orElseThrow().defaults().forEach((key, value) ->
              listing.add(RuntimeSettings.VARIANT.key() + " = " + name,
                  "sets " + key + (isTuning(catalog.keys().get(key)) ? "" : "=" + value))));
    }
    return listing;
  }

  static Listing of(List<Setting<?>> settings) {
    Listing listing = new Listing();
    settings.forEach(setting -> listing.add(setting.key(), facts(setting)));
    return listing;
  }

  /** The default of a number or a time may change; any other default decides what a file means. */
  private static boolean isTuning(Setting<?> setting) {
    return setting.type() != String.class && setting.type() != Boolean.class;
  }

  private static <T> List<String> facts(Setting<T> setting) {
    List<String> facts = new ArrayList<>(List.of("is " + Catalog.typeName(setting)));
    Matcher range = RANGE.matcher(setting.range());
    if (!isTuning(setting)) {
      facts.add("default '" + Catalog.defaultText(setting) + "'");
      Stream.of(setting.range().split(" \\| "))
          .filter(word -> setting.type() == Boolean.class || accepts(setting, word))
          .forEach(word -> facts.add("accepts " + word));
    } else if (range.matches()) {
      long min = Long.parseLong(range.group(1));
      long max = Long.parseLong(range.group(2));
      if (acceptsNumber(setting, min) && acceptsNumber(setting, max)) {
        facts.add(Facts.range(min, max));
      }
    } else {
      facts.add("accepts " + setting.range());
    }
    return facts;
  }

  private static boolean acceptsNumber(Setting<?> setting, long number) {
    if (setting.type() == Duration.class) {
      return accepts(setting, Duration.ofMillis(number));
    }
    return setting.type() == Integer.class
        ? accepts(setting, Math.toIntExact(number)) : accepts(setting, number);
  }

  private static <T> boolean accepts(Setting<T> setting, Object value) {
    return setting.legal().test(setting.type().cast(value));
  }
}
