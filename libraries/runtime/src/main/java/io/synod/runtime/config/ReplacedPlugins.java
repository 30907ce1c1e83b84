package io.synod.runtime.config;

import io.synod.api.model.Configuration;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.runtime.config.check.ConfigurationChecks;
import io.synod.runtime.config.check.FrameLimit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Makes configurations in which the plugins of an application take the place of the named ones.
 *
 * @param plugins at most one for each slot, and passive acceptors
 */
public record ReplacedPlugins(List<Plugin> plugins) {
  /** The plugins that a configuration names, even if it has errors. Omits unknown names. */
  public static Map<Slot, Plugin> configured(Catalog catalog, ConfigurationInputs inputs)
      throws InvalidConfigurationException {
    return new ConfigurationResolver(catalog, inputs).chosen();
  }

  /** A catalog that also has these plugins, each in the place of one with its name. */
  public Catalog addedTo(Catalog catalog) throws InvalidConfigurationException {
    return catalog.with(plugins);
  }

  /** Like {@link #configured}, but the configuration may use the names and keys of these. */
  public Map<Slot, Plugin> others(Catalog catalog, ConfigurationInputs inputs)
      throws InvalidConfigurationException {
    Map<Slot, Plugin> installed = new EnumMap<>(Slot.class);
    configured(catalog.with(plugins), inputs).forEach((slot, plugin) ->
        Optional.ofNullable(catalog.options(slot).get(plugin.name()))
            .ifPresent(same -> installed.put(slot, same)));
    return installed;
  }

  /**
   * Resolves a configuration as if these plugins were installed and named.
   *
   * @param configured the result of {@link #others}
   */
  public NodeConfig resolve(
      Catalog catalog, ConfigurationInputs inputs, Map<Slot, Plugin> configured)
      throws InvalidConfigurationException {
    Map<String, String> overrides = new LinkedHashMap<>(inputs.overrides());
    for (Plugin plugin : plugins) {
      // An unknown name stays: it is that of this plugin, or else a mistake.
      Plugin named = configured.get(plugin.slot());
      if (named != null && !named.name().equals(plugin.name())) {
        overrides.put(plugin.slot().key(), plugin.name());
      }
    }
    return NodeConfig.resolve(catalog.with(plugins),
        new ConfigurationInputs(inputs.file(), overrides, inputs.environment()));
  }

  /** A resolved configuration with these plugins, checked again. Their own keys have defaults. */
  public NodeConfig in(NodeConfig config) throws InvalidConfigurationException {
    if (plugins.isEmpty()) {
      return config;
    }
    Map<Slot, Plugin> modules = new EnumMap<>(config.modules());
    plugins.stream().filter(plugin -> plugin.slot().isChosen())
        .forEach(plugin -> modules.merge(plugin.slot(), plugin, TwoTransportsPlugin::replace));
    Settings settings = FrameLimit.fitting(modules, config.settings());
    Map<String, NodeConfig.Value> values = new LinkedHashMap<>();
    config.values().forEach(value -> values.put(value.setting().key(), value));
    for (Plugin plugin : plugins) {
      plugin.settings().forEach(setting -> values.putIfAbsent(setting.key(),
          new NodeConfig.Value(setting, Catalog.defaultText(setting), Origin.DEFAULT)));
      if (plugin.slot().isChosen()) {
        Setting<String> key = Setting.text(plugin.slot().key(), "", plugin.description());
        settings = settings.with(key, plugin.name());
        values.put(key.key(),
            new NodeConfig.Value(key, plugin.name(), new Origin(Origin.Kind.OVERRIDE, "")));
      }
    }
    Configuration initial = initial(config, settings);
    List<String> errors = new ArrayList<>();
    List<String> warnings = new ArrayList<>(config.warnings());
    new ConfigurationChecks(settings, modules, errors, warnings)
        .check(config.variant(), Optional.of(initial));
    if (!errors.isEmpty()) {
      throw new InvalidConfigurationException(errors);
    }
    return new NodeConfig(config.node(), config.cluster(), config.members(), initial,
        config.listen(), config.data(), config.variant(), settings, modules,
        byName(config.quorums(), Slot.QUORUM), byName(config.passives(), Slot.PASSIVE),
        List.copyOf(values.values()), warnings.stream().distinct().toList(), config.file());
  }

  private Configuration initial(NodeConfig config, Settings settings) {
    Configuration initial = config.initialConfiguration();
    for (Plugin plugin : plugins) {
      if (plugin instanceof Plugins.Quorum quorum && quorum.validate(settings).isEmpty()
          && !quorum.name().equals(config.modules().get(Slot.QUORUM).name())) {
        initial = initial.quorum(Quorums.spec(quorum, settings));
      } else if (plugin instanceof Plugins.Consensus consensus) {
        initial = new Configuration(initial.members(), initial.quorum(), consensus.mode());
      }
    }
    return initial;
  }

  private Map<String, Plugin> byName(Map<String, Plugin> others, Slot slot) {
    Map<String, Plugin> all = new TreeMap<>(others);
    plugins.stream().filter(plugin -> plugin.slot() == slot)
        .forEach(plugin -> all.put(plugin.name(), plugin));
    return all;
  }
}
