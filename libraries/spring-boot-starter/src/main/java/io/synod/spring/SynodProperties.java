package io.synod.spring;

import io.synod.api.plugin.Setting;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** The properties {@code synod.*} of an application. */
final class SynodProperties {
  /** The only key that the starter itself reads. */
  static final Setting<String> BUNDLE = Setting.text("synod.ssl.bundle", "",
      "name of the SSL bundle with the certificate of this node, instead of synod.keys");

  private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("synod");
  /** The system properties of the relocated libraries, which are no keys of a node. */
  private static final ConfigurationPropertyName SHADED = PREFIX.append("shaded");

  /** Stores and the master hold these values, so they keep the meaning of earlier releases. */
  private static final Set<String> STORED =
      Set.of("synod.node", "synod.cluster", "synod.data", "synod.master.key");

  private static final Pattern REFERENCE = Pattern.compile("\\$\\{(env|sys):([\\w.]+)}");

  private SynodProperties() {}

  /**
   * The keys that are set, with their values. Contains unknown keys too, so that the node reports a
   * misspelled one; but not from environment variables, whose names do not show where a word ends.
   */
  static Map<String, String> of(
      Environment environment, Map<String, Setting<?>> settings, Consumer<String> warnings) {
    Map<String, String> values = bound(environment, settings.keySet());
    values.keySet().forEach(key -> misreadReference(environment, key).ifPresent(warnings));
    values.replaceAll((key, value) -> {
      boolean text = !settings.containsKey(key) || settings.get(key).type() == String.class;
      Optional<RetypedValue> retyped =
          text ? property(environment, key).flatMap(RetypedValue::of) : Optional.empty();
      if (retyped.isPresent() && STORED.contains(key)) {
        warnings.accept(retyped.get().where() + ": " + key + ": Spring reads '"
            + retyped.get().written() + "' as '" + value + "', which the node uses; write that in"
            + " quotes if the cluster has run with it, otherwise put the value in quotes");
        return value;
      }
      return retyped.map(RetypedValue::written).orElse(value);
    });
    return values;
  }

  /** To Spring, the name after the colon is a default. A store may depend on that reading. */
  private static Optional<String> misreadReference(Environment environment, String key) {
    return property(environment, key).map(given -> REFERENCE.matcher("" + given.getValue()))
        .filter(found -> found.find() && !environment.containsProperty(found.group(1)))
        .map(found -> key + ": Spring reads " + found.group() + " as the word '" + found.group(2)
            + "'. For the value of that variable, write ${" + found.group(2) + "}");
  }

  private static Optional<ConfigurationProperty> property(Environment environment, String key) {
    return StreamSupport.stream(ConfigurationPropertySources.get(environment).spliterator(), false)
        .map(source -> source.getConfigurationProperty(ConfigurationPropertyName.of(key)))
        .filter(Objects::nonNull).findFirst();
  }

  private static Map<String, String> bound(Environment environment, Collection<String> known) {
    Binder binder = Binder.get(environment);
    Map<String, String> values = new LinkedHashMap<>();
    for (String key : known) {
      value(binder, ConfigurationPropertyName.of(key)).ifPresent(value -> values.put(key, value));
    }
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      if (source instanceof IterableConfigurationPropertySource names
          && !(source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource)) {
        names.stream().filter(PREFIX::isAncestorOf).filter(name -> !SHADED.isAncestorOf(name))
            .map(SynodProperties::withoutIndex)
            .filter(name -> known.stream().map(ConfigurationPropertyName::of)
                .noneMatch(name::equals))
            .forEach(name -> values.put(name.toString(), value(binder, name).orElse("")));
      }
    }
    return values;
  }

  private static ConfigurationPropertyName withoutIndex(ConfigurationPropertyName name) {
    return name.isLastElementIndexed() ? name.getParent() : name;
  }

  /** A list has one element for each line, or commas between the elements. */
  private static Optional<String> value(Binder binder, ConfigurationPropertyName name) {
    return binder.bind(name, Bindable.of(String.class)).map(Optional::of)
        .orElseGet(() -> binder.bind(name, Bindable.listOf(String.class))
            .map((List<String> elements) -> Optional.of(String.join(",", elements)))
            .orElse(Optional.empty()));
  }
}
