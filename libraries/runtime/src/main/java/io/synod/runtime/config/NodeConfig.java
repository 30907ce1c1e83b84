package io.synod.runtime.config;

import io.synod.api.MayGrow;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.transport.PeerAddress;
import io.synod.runtime.config.text.SpellingHints;
import io.synod.security.SecuritySettings;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A complete, checked configuration of one node. Nothing in it needs to be checked again.
 *
 * <p>Later releases may add components.
 *
 * @param members the first configuration, sorted by id; this node need not be one of its members
 * @param initialConfiguration the same members as era 0, with roles and quorums
 * @param data the directory of the store; the empty path if storage is not durable and none is
 *     given
 * @param modules the plugin chosen for each slot
 * @param quorums all quorum plugins by name, because a later configuration may name another one
 * @param passives all plugins for passive acceptors, by the scheme of their addresses
 * @param values every known key with its value and its source
 * @param warnings legal settings that are probably mistakes
 * @param file the configuration file, if there is one
 */
@MayGrow
public record NodeConfig(
    NodeId node, String cluster, SortedMap<NodeId, PeerAddress> members,
    Configuration initialConfiguration, PeerAddress listen, Path data, Variant variant,
    Settings settings, Map<Slot, Plugin> modules, Map<String, Plugin> quorums, Map<String,
    Plugin> passives, List<Value> values, List<String> warnings, Optional<Path> file) {
  private static final Set<String> EQUAL = Set.of(
      "synod.register", "synod.reconfig", "synod.master.servers", "synod.master.key",
      "synod.election", "synod.election.leader", "synod.election.lease", "synod.lease.duration",
      "synod.clock.drift-percent");

  /** One key, its value as it could be written in a file, and the source of the value. */
  public record Value(Setting<?> setting, String text, Origin origin) {}

  /** The checks of a program that embeds the node. They run even if there are other errors. */
  public interface ProgramCheck {
    /**
     * The errors, each as one sentence that names the key.
     *
     * @param settings a key with a wrong value has its default
     * @param listen the network address of the node; empty if it is wrong, or if the transport uses
     *     no network
     */
    List<String> errors(Settings settings, Optional<PeerAddress> listen);
  }

  public NodeConfig {
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    modules = Collections.unmodifiableMap(new EnumMap<>(modules));
    quorums = Collections.unmodifiableMap(new TreeMap<>(quorums));
    passives = Collections.unmodifiableMap(new TreeMap<>(passives));
    values = List.copyOf(values);
    warnings = List.copyOf(warnings);
  }

  /** A configuration without a file. */
  public NodeConfig(
      NodeId node, String cluster, SortedMap<NodeId, PeerAddress> members,
      Configuration initialConfiguration, PeerAddress listen, Path data, Variant variant,
      Settings settings, Map<Slot, Plugin> modules, Map<String, Plugin> quorums,
      Map<String, Plugin> passives, List<Value> values, List<String> warnings) {
    this(node, cluster, members, initialConfiguration, listen, data, variant, settings, modules,
        quorums, passives, values, warnings, Optional.empty());
  }

  /**
   * Resolves and checks a configuration. Reads files and starts nothing. The exception lists all
   * errors.
   */
  public static NodeConfig resolve(Catalog catalog, ConfigurationInputs inputs)
      throws InvalidConfigurationException {
    return resolve(catalog, inputs, (settings, listen) -> List.of());
  }

  /** Like {@link #resolve(Catalog, ConfigurationInputs)}; also lists the program's errors. */
  public static NodeConfig resolve(Catalog catalog, ConfigurationInputs inputs, ProgramCheck check)
      throws InvalidConfigurationException {
    return new ConfigurationResolver(catalog, inputs).resolve(check);
  }

  /**
   * The quorum plugin of this name; throws an exception that lists the known names if there is
   * none.
   */
  public Plugins.Quorum quorum(String name) {
    Plugin found = quorums.get(name);
    if (found == null) {
      String hint = SpellingHints.hint(name, quorums.keySet());
      throw new IllegalArgumentException(
          "no quorum system is named '" + name + "'; known: "
              + String.join(", ", quorums.keySet()) + (!hint.isEmpty() ? hint
                  : ". If it is a plugin, put its jar into plugins/ or on the class path, and"
                      + " restart that node"));
    }
    return (Plugins.Quorum) found;
  }

  /** The plugin chosen for a slot, as its factory interface such as {@link Plugins.Quorum}. */
  public <P extends Plugin> P module(Slot slot, Class<P> factory) {
    return factory.cast(modules.get(slot));
  }

  /**
   * The settings that must be the same at all first members, by their keys, besides members,
   * quorums and consensus mode: how votes are kept, what makes configurations, and leases that one
   * node grants and another relies on. Registers with one kind of acceptor count as the same.
   */
  public SortedMap<String, String> equalAtAllNodes() {
    SortedMap<String, String> equal = new TreeMap<>();
    for (Value value : values) {
      if (EQUAL.contains(value.setting().key())) {
        equal.put(value.setting().key(), value.text());
      }
    }
    return equal;
  }

  /**
   * The reason why this node must not start: other machines can reach it, and it has no
   * certificates. Empty if it may start. Programs can still read and explain such a configuration.
   */
  public Optional<String> exposure() {
    Plugins.TransportPlugin transport = module(Slot.TRANSPORT, Plugins.TransportPlugin.class);
    return transport.remote()
        ? SecuritySettings.validationError(RuntimeSettings.LISTEN, listen, settings)
        : Optional.empty();
  }

  /** The value of a setting of the runtime, of a plugin or of the program. */
  public <T> T get(Setting<T> setting) {
    return settings.get(setting);
  }

  /** @deprecated Use {@link #resolve(Catalog, ConfigurationInputs)}. */
  @Deprecated
  public static NodeConfig resolve(Catalog catalog, Inputs inputs)
      throws InvalidConfigurationException {
    return resolve(
        catalog, new ConfigurationInputs(inputs.file(), inputs.overrides(), inputs.environment()));
  }

  /** @deprecated Use {@link #initialConfiguration}. */
  @Deprecated
  public Configuration founders() {
    return initialConfiguration;
  }
}
