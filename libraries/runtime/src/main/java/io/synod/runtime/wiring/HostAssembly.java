package io.synod.runtime.wiring;

import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Slot;
import io.synod.node.variant.ComposedVariant;
import io.synod.node.variant.UnknownVariantException;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.Interpolation;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.ReplacedPlugins;
import io.synod.runtime.config.VariantLookup;
import io.synod.runtime.config.text.SafeText;
import io.synod.runtime.injection.SharedInjector;
import io.synod.security.SafeLog;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The configurations of a host and of its groups, with the bindings of the application. The plugins
 * are found once, and share one injector. Thread-safe; the methods may read files.
 */
public final class HostAssembly {
  private static final SafeLog LOG = SafeLog.of("io.synod.host");

  private final Catalog catalog;
  private final ConfigurationInputs inputs;
  private final SharedInjector injector;
  private final NodeAssembly host;
  private final Catalog withOwn;
  private final Set<String> warned = new HashSet<>();

  /** Resolves and checks the configuration of the host. Opens nothing. */
  public HostAssembly(Overrides application, Catalog catalog, ConfigurationInputs inputs)
      throws InvalidConfigurationException {
    this.catalog = catalog;
    this.inputs = inputs;
    this.injector = new SharedInjector(application.application(), application.received());
    this.host = Overrides.logged(Overrides.resolve(catalog, inputs, injector::of));
    this.withOwn = new ReplacedPlugins(host.plugins().replacements()).addedTo(catalog);
    inject(host);
  }

  /** That of the host itself. */
  public NodeConfig config() {
    return host.config();
  }

  /** The installed plugins, and those of the application. */
  public Catalog catalog() {
    return withOwn;
  }

  /** Reads the variant as it is now. */
  public ComposedVariant variant(String name) throws InvalidConfigurationException {
    VariantLookup lookup = VariantLookup.beside(withOwn, inputs);
    try {
      return lookup.compose(name, warning -> {});
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigurationException(SafeText.messages(List.of(e.getMessage()
          + (e instanceof UnknownVariantException unknown ? lookup.hint(unknown.name()) : ""))));
    }
  }

  /** The plugin of that name, or what the application puts in its place. */
  public synchronized Plugin plugin(Slot slot, String name) throws InvalidConfigurationException {
    Map<Slot, Plugin> named = named(Map.of(slot.key(), name));
    if (!named.containsKey(slot)) {
      throw new InvalidConfigurationException(
          withOwn.validationError(slot, name).stream().toList());
    }
    return injector.of(Overrides.options(catalog, named)).replacements().stream()
        .filter(plugin -> plugin.slot() == slot).findFirst().orElse(named.get(slot));
  }

  /**
   * The configuration of the host with other values for some keys.
   *
   * @param written the keys whose values are from a file; only their references are filled
   */
  public synchronized NodeAssembly resolve(Map<String, String> others, Set<String> written)
      throws InvalidConfigurationException {
    NodeAssembly group = Overrides.resolve(catalog, with(others, written), injector::of);
    for (Plugin plugin : group.plugins().replacements()) {
      Slot slot = plugin.slot();
      if (host.plugins().replacements().contains(plugin) && injector.isDecorator(plugin)
          && !Objects.equals(named(others).get(slot), named(Map.of()).get(slot))) {
        warn(plugin, "is one object, so it wraps the host's " + slot.key() + " also in groups"
            + " whose variant has another. Bind its class instead, with bindings(…)");
      }
    }
    return group;
  }

  /** The plugins that it would name, before the application replaces any, and despite errors. */
  public Map<Slot, Plugin> named(Map<String, String> others) throws InvalidConfigurationException {
    Map<Slot, Plugin> named = ReplacedPlugins.configured(withOwn, with(others, Set.of()));
    named.replaceAll((slot, plugin) -> catalog.options(slot).getOrDefault(plugin.name(), plugin));
    return named;
  }

  /** For all replicas with the plugins of that configuration. */
  public synchronized ReplicaFactory factory(NodeAssembly group) {
    inject(group);
    return group.plugins().child(new ProtocolModule(group.config()))
        .getInstance(ReplicaFactory.class);
  }

  private void inject(NodeAssembly assembly) {
    for (Plugin plugin : NodeAssembly.used(assembly.config())) {
      if (assembly.plugins().needsTheNode(plugin)) {
        warn(plugin, "gets nothing injected: it asks for a part of one node, but serves all groups"
            + " of this host. Use the parameters of its factory method");
      } else {
        assembly.plugins().inject(plugin);
      }
    }
  }

  private void warn(Plugin plugin, String what) {
    String line = "the plugin " + plugin.getClass().getName() + " " + what;
    if (warned.add(line)) {
      LOG.warn("[{}] {}", config().node(), line);
    }
  }

  private ConfigurationInputs with(Map<String, String> others, Set<String> written) {
    Map<String, String> all = new LinkedHashMap<>(inputs.overrides());
    others.forEach(
        (key, text) -> all.put(key, written.contains(key) ? text : Interpolation.escaped(text)));
    return new ConfigurationInputs(inputs.file(), all, inputs.environment());
  }
}
