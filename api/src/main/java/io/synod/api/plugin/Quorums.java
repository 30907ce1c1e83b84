package io.synod.api.plugin;

import io.synod.api.model.Configuration;
import io.synod.api.model.IntersectionCheck;
import io.synod.api.model.QuorumSystem;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Makes the quorum system that a configuration names: {@code name} or {@code name:key=value,…}. The
 * settings of the node have no influence, because all nodes must use the same quorums. So the
 * keys of a plugin travel in this text, see {@link #spec}. Any thread.
 */
public final class Quorums implements Function<Configuration, QuorumSystem> {
  private final Function<String, Plugins.Quorum> byName;
  /** Each ballot asks again, and plugins may check their quorums, which is expensive. */
  private volatile Cached last;

  private record Cached(Configuration configuration, QuorumSystem system) {}

  /** {@code byName} must refuse an unknown name. */
  public Quorums(Function<String, Plugins.Quorum> byName) {
    this.byName = byName;
  }

  /** Refuses an unknown name, wrong or missing parameters, and quorums that do not intersect. */
  @Override
  public QuorumSystem apply(Configuration configuration) {
    QuorumSystem system = unchecked(configuration);
    IntersectionCheck.validationError(system, configuration).ifPresent(error -> {
      throw new IllegalArgumentException(error);
    });
    return system;
  }

  /**
   * Like {@link #apply}, but without the {@link IntersectionCheck}: for eras that a cluster has
   * decided already. It needs their quorums to read its log, and to change to better ones.
   */
  public QuorumSystem unchecked(Configuration configuration) {
    Cached made = last;
    if (made == null || !made.configuration().equals(configuration)) {
      made = new Cached(configuration, create(configuration));
      last = made;
    }
    return made.system();
  }

  private QuorumSystem create(Configuration configuration) {
    String spec = configuration.quorum();
    Plugins.Quorum plugin = byName.apply(name(spec));
    Map<String, String> given = parameters(spec);
    Settings settings = settings(plugin, spec);
    List<String> missing = plugin.validate(settings);
    if (given.isEmpty() && !missing.isEmpty()) {
      throw new IllegalArgumentException("the quorums '" + spec + "' need their parameters, as in "
          + example(spec) + ", because all nodes must use the same: "
          + String.join("; ", missing));
    }
    return plugin.create(configuration, settings);
  }

  /**
   * The text for the quorums of a plugin with these settings. It is {@link Plugins.Quorum#spec},
   * followed by those keys of the plugin that it leaves out and that differ from their defaults, as
   * in {@code own:synod.own.copies=3}.
   */
  public static String spec(Plugins.Quorum plugin, Settings settings) {
    StringBuilder spec = new StringBuilder(plugin.spec(settings));
    for (Setting<?> key : keysAsParameters(plugin, settings)) {
      spec.append(spec.indexOf(":") < 0 ? ':' : ',').append(key.key()).append('=')
          .append(ParameterText.of(settings.get(key)));
    }
    return spec.toString();
  }

  /** The keys that {@link #spec} adds, in alphabetical order. */
  public static List<Setting<?>> keysAsParameters(Plugins.Quorum plugin, Settings settings) {
    Settings named = plugin.with(Settings.DEFAULTS, parameters(plugin.spec(settings)));
    return plugin.settings().stream()
        .filter(key -> isDefault(key, named) && !isDefault(key, settings))
        .sorted(Comparator.comparing(Setting::key)).toList();
  }

  /**
   * The settings that a plugin gets for such a text.
   *
   * @throws IllegalArgumentException for an unknown parameter or a wrong value
   */
  public static Settings settings(Plugins.Quorum plugin, String spec) {
    Map<String, String> given = parameters(spec);
    Settings settings = ofOwnParameters(plugin, given);
    for (Setting<?> key : plugin.settings()) {
      if (given.containsKey(key.key()) && isDefault(key, settings)) {
        settings = ParameterText.with(settings, key, given.get(key.key()));
      }
    }
    return settings;
  }

  private static boolean isDefault(Setting<?> key, Settings settings) {
    return Objects.equals(settings.get(key), key.defaultValue());
  }

  /** A plugin may itself use its keys as the names of parameters, so it is offered all first. */
  private static Settings ofOwnParameters(Plugins.Quorum plugin, Map<String, String> given) {
    Map<String, String> own = new LinkedHashMap<>(given);
    plugin.settings().forEach(key -> own.remove(key.key()));
    try {
      return plugin.with(Settings.DEFAULTS, given);
    } catch (IllegalArgumentException e) {
      return plugin.with(Settings.DEFAULTS, own);
    }
  }

  /** The name of the plugin in quorums such as {@code flexible:read=3}. */
  public static String name(String spec) {
    return spec.split(":", 2)[0];
  }

  private static String example(String spec) {
    return name(spec).equals("sites") ? "sites:write=2/1" : "weighted:n1=2,n2=1";
  }

  /**
   * The parameters in quorums such as {@code flexible:read=3}, in their order.
   *
   * @throws IllegalArgumentException if one is not {@code key=value}, or is given twice
   */
  public static Map<String, String> parameters(String spec) {
    Map<String, String> parameters = new LinkedHashMap<>();
    int colon = spec.indexOf(':');
    if (colon < 0) {
      return parameters;
    }
    for (String entry : spec.substring(colon + 1).split(",", -1)) {
      int equals = entry.indexOf('=');
      if (equals <= 0 || equals == entry.length() - 1) {
        throw new IllegalArgumentException("quorum '" + spec
            + "': expected key=value,… after the colon, but found '" + entry + "'; an example is "
            + example(spec));
      }
      if (parameters.put(entry.substring(0, equals), entry.substring(equals + 1)) != null) {
        throw new IllegalArgumentException("quorum '" + spec + "' gives '"
            + entry.substring(0, equals) + "' twice");
      }
    }
    return parameters;
  }
}
