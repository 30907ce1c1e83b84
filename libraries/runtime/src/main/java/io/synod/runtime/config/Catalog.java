package io.synod.runtime.config;

import io.synod.abd.AbdSettings;
import io.synod.api.plugin.InstalledPlugins;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.host.HostSettings;
import io.synod.node.leader.LeaderPreference;
import io.synod.reconfig.ChangeSettings;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.runtime.config.text.SettingText;
import io.synod.security.SecuritySettings;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Everything that a configuration can choose from: the plugins of each slot, the variants and the
 * configuration keys. Immutable.
 */
public final class Catalog {
  private final Map<Slot, Map<String, Plugin>> options = new EnumMap<>(Slot.class);
  private final Map<String, Setting<?>> keys = new LinkedHashMap<>();
  private final List<String> errors = new ArrayList<>();
  private final List<String> leftOut = new ArrayList<>();
  private final Set<String> ofNoPlugin = new TreeSet<>();
  private ClassLoader loader = Catalog.class.getClassLoader();
  private Settings preset = Settings.DEFAULTS;

  private Catalog() {
    for (Slot slot : Slot.values()) {
      options.put(slot, new TreeMap<>());
    }
  }

  /**
   * Finds the plugins that {@code loader} can load.
   *
   * @param more keys of the program that embeds the node, such as the ports of a server
   */
  public static Catalog discover(ClassLoader loader, List<Setting<?>> more)
      throws InvalidConfigurationException {
    InstalledPlugins found;
    try {
      found = InstalledPlugins.find(loader);
    } catch (ServiceConfigurationError e) {
      throw new InvalidConfigurationException(
          List.of("a plugin cannot be loaded: " + e.getMessage()));
    }
    Catalog catalog = of(found.usable(), more);
    catalog.loader = Objects.requireNonNullElseGet(loader, ClassLoader::getSystemClassLoader);
    catalog.leftOut.addAll(found.problems());
    found.unusedSettings().forEach(setting -> catalog.keys.putIfAbsent(setting.key(), setting));
    return catalog;
  }

  /**
   * A catalog of these plugins. Refuses two plugins with the same name in one slot, and two
   * different declarations of one key.
   */
  public static Catalog of(List<Plugin> plugins, List<Setting<?>> more)
      throws InvalidConfigurationException {
    Catalog catalog = new Catalog();
    plugins.forEach(catalog::offer);
    RuntimeSettings.all().forEach(s -> catalog.declare(s, "the runtime"));
    for (Slot slot : Slot.values()) {
      if (slot.isChosen()) {
        catalog.declare(catalog.choice(slot), "the runtime");
      }
    }
    ReplicationSettings.all().forEach(s -> catalog.declare(s, "replication"));
    ChangeSettings.all().forEach(s -> catalog.declare(s, "changes of members"));
    LeaderPreference.all().forEach(s -> catalog.declare(s, "the preferred leader"));
    HostSettings.all().forEach(s -> catalog.declare(s, "hosts"));
    AbdSettings.all().forEach(s -> catalog.declare(s, "atomic registers"));
    SecuritySettings.all().forEach(s -> catalog.declare(s, "security"));
    catalog.ofNoPlugin.addAll(catalog.keys.keySet());
    more.forEach(s -> catalog.ofNoPlugin.add(s.key()));
    List<Plugin> inOrder = new ArrayList<>(plugins); // independent of the class path
    inOrder.sort(Comparator.comparing(Plugin::slot).thenComparing(Plugin::name));
    for (Plugin plugin : inOrder) {
      plugin.settings().forEach(s -> catalog.declare(s, plugin.getClass().getName()));
    }
    more.forEach(s -> catalog.declare(s, "the program"));
    if (!catalog.errors.isEmpty()) {
      throw new InvalidConfigurationException(catalog.errors);
    }
    return catalog;
  }

  /** A copy that also has these plugins, each in the place of one with its name. */
  Catalog with(List<Plugin> plugins) throws InvalidConfigurationException {
    Catalog catalog = new Catalog();
    options.forEach((slot, named) -> catalog.options.get(slot).putAll(named));
    catalog.keys.putAll(keys);
    catalog.leftOut.addAll(leftOut);
    catalog.ofNoPlugin.addAll(ofNoPlugin);
    catalog.loader = loader;
    catalog.preset = preset;
    for (Plugin plugin : plugins) {
      catalog.options.get(plugin.slot()).put(plugin.name(), plugin);
      if (plugin.slot().isChosen()) {
        catalog.keys.put(plugin.slot().key(), catalog.choice(plugin.slot()));
      }
      plugin.settings().forEach(s -> catalog.declare(s, plugin.getClass().getName()));
    }
    if (!catalog.errors.isEmpty()) {
      throw new InvalidConfigurationException(catalog.errors);
    }
    return catalog;
  }

  /** A copy whose configurations all have these values, which are objects and have no key. */
  Catalog withPreset(Settings objects) throws InvalidConfigurationException {
    Catalog catalog = with(List.of());
    catalog.preset = objects;
    return catalog;
  }

  Settings preset() {
    return preset;
  }

  /** The plugins of a slot by name, sorted by name. */
  public Map<String, Plugin> options(Slot slot) {
    return Collections.unmodifiableMap(options.get(slot));
  }

  /** One sentence for each plugin that is not offered, because it was built for another release. */
  public List<String> leftOut() {
    return List.copyOf(leftOut);
  }

  /** The built-in variants. */
  public List<Variant> variants() {
    return Variant.all();
  }

  /** The plugins of all slots. */
  List<Plugin> plugins() {
    return options.values().stream().flatMap(named -> named.values().stream()).toList();
  }

  /** Whether the node or the program reads this key, whatever plugins are chosen. */
  boolean isAlwaysRead(String key) {
    return ofNoPlugin.contains(key);
  }

  /** Where variants in jars are found. */
  ClassLoader loader() {
    return loader;
  }

  /** All keys by name: first those of the runtime and of the slots, then those of the plugins. */
  public Map<String, Setting<?>> keys() {
    return Collections.unmodifiableMap(keys);
  }

  /** The default of a setting, as it would be written in a file. */
  public static String defaultText(Setting<?> setting) {
    return SettingText.show(setting.defaultValue());
  }

  /** Says that no plugin of the slot has this name, and lists the known ones; empty if one has. */
  public Optional<String> validationError(Slot slot, String name) {
    Set<String> known = options(slot).keySet();
    return known.contains(name) ? Optional.empty() : Optional.of("no plugin is named '" + name
        + "'; known: " + (known.isEmpty() ? "none on the class path" : String.join(", ", known))
        + OptionalArtifacts.hint(name, known));
  }

  /** The type of a setting, as documentation and error messages name it. */
  public static String typeName(Setting<?> setting) {
    Class<?> type = setting.type();
    return type == Long.class ? "bytes"
        : type == String.class ? "text"
        : type == Boolean.class ? "flag"
        : type == Integer.class ? "number" : "duration";
  }

  /** The class of a plugin, and the jar that contains it. */
  public static String origin(Plugin plugin) {
    CodeSource source = plugin.getClass().getProtectionDomain().getCodeSource();
    String where = source == null ? "" : source.getLocation().getPath();
    String file = where.replaceAll("/$", "").replaceAll(".*/", "");
    return plugin.getClass().getName() + (file.endsWith(".jar") ? " (" + file + ")" : "");
  }

  private void offer(Plugin plugin) {
    Plugin other = options.get(plugin.slot()).putIfAbsent(plugin.name(), plugin);
    if (other != null) {
      errors.add("two plugins offer " + plugin.slot().key() + " = " + plugin.name() + ": "
          + origin(other) + " and " + origin(plugin) + "; remove one from the class path");
    }
  }

  private void declare(Setting<?> setting, String by) {
    Setting<?> other = keys.putIfAbsent(setting.key(), setting);
    if (other != null && !same(other, setting)) {
      errors.add(setting.key() + " is declared twice, with different types, defaults or ranges: the"
          + " second time by " + by);
    }
  }

  private static boolean same(Setting<?> a, Setting<?> b) {
    return a.type().equals(b.type()) && a.defaultValue().equals(b.defaultValue())
        && a.range().equals(b.range());
  }

  private Setting<String> choice(Slot slot) {
    String byDefault = Variant.all().get(0).defaults().get(slot.key());
    return new Setting<>(slot.key(), String.class, byDefault, meaning(slot),
        String.join(" | ", options.get(slot).keySet()), v -> true);
  }

  private static String meaning(Slot slot) {
    return switch (slot) {
      case REGISTER -> "whether acceptors keep promises and votes on disk (stable) or only in"
          + " memory (volatile)";
      case CONSENSUS -> "how a new cluster proposes values: fast: the leader reads once, then"
          + " only writes; classic: it reads before every write; later 'synod members mode' changes"
          + " it for all nodes";
      case ELECTION -> "how a leader is elected";
      case BROADCAST -> "total order broadcast: batches, pipeline, catch-up";
      case QUORUM -> "which sets of acceptors are quorums";
      case STORAGE -> "where journal and snapshots are kept";
      case TRANSPORT -> "how messages travel";
      case RECONFIG -> "what decides the next configuration: the log, or a separate"
          + " configuration master";
      case PASSIVE -> "which acceptors need not be processes";
    };
  }
}
