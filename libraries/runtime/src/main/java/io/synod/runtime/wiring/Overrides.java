package io.synod.runtime.wiring;

import com.google.inject.CreationException;
import com.google.inject.ProvisionException;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Slot;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.ReplacedPlugins;
import io.synod.runtime.injection.ApplicationBindings;
import io.synod.runtime.injection.BindingException;
import io.synod.runtime.injection.PluginInjector;
import io.synod.runtime.injection.PluginOptions;
import io.synod.security.SafeLog;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Puts the plugins of an application in the place of configured ones. This happens before the
 * configuration is checked, so that all who read it see the plugins that really run.
 *
 * @param received what the node has got from the application besides bindings
 */
public record Overrides(ApplicationBindings application, List<?> received) {
  private static final SafeLog LOG = SafeLog.of("io.synod.node");

  /** Resolves and checks a configuration. Opens nothing. */
  public NodeAssembly apply(Catalog catalog, ConfigurationInputs inputs)
      throws InvalidConfigurationException {
    return logged(resolve(catalog, inputs, this::ofOneNode));
  }

  /** Checks a resolved configuration again, if the application replaces plugins. */
  public NodeAssembly apply(NodeConfig config) throws InvalidConfigurationException {
    PluginInjector plugins = injector(this::ofOneNode, NodeAssembly.options(config));
    return logged(
        new NodeAssembly(new ReplacedPlugins(plugins.replacements()).in(config), plugins));
  }

  private PluginInjector ofOneNode(PluginOptions options) {
    return new PluginInjector(application, options, received);
  }

  static NodeAssembly resolve(Catalog catalog, ConfigurationInputs inputs,
      Function<PluginOptions, PluginInjector> injectors) throws InvalidConfigurationException {
    Map<Slot, Plugin> guessed = ReplacedPlugins.configured(catalog, inputs);
    PluginInjector plugins = injector(injectors, options(catalog, guessed));
    // A variant that has a name or a key of the application's plugins can be read only now.
    Map<Slot, Plugin> configured = plugins.replacements().isEmpty() ? guessed
        : new ReplacedPlugins(plugins.replacements()).others(catalog, inputs);
    if (!guessed.entrySet().containsAll(configured.entrySet())) {
      plugins = injector(injectors, options(catalog, configured));
    }
    return new NodeAssembly(
        new ReplacedPlugins(plugins.replacements()).resolve(catalog, inputs, configured), plugins);
  }

  static PluginOptions options(Catalog catalog, Map<Slot, Plugin> configured) {
    List<Plugin> installed = Arrays.stream(Slot.values())
        .flatMap(slot -> catalog.options(slot).values().stream()).toList();
    return new PluginOptions(configured, installed.stream()
        .filter(plugin -> plugin.slot() == Slot.QUORUM || plugin.slot() == Slot.PASSIVE).toList(),
        () -> installed);
  }

  private static PluginInjector injector(Function<PluginOptions, PluginInjector> injectors,
      PluginOptions options) throws InvalidConfigurationException {
    try {
      return injectors.apply(options);
    } catch (BindingException e) {
      throw new InvalidConfigurationException(e.errors());
    } catch (ProvisionException | CreationException e) {
      throw NodeAssembly.unwrapped(e);
    }
  }

  static NodeAssembly logged(NodeAssembly assembly) {
    NodeConfig config = assembly.config();
    PluginInjector plugins = assembly.plugins();
    plugins.warnings().forEach(warning -> LOG.warn("[{}] {}", config.node(), warning));
    plugins.replacements().forEach(plugin -> LOG.info("[{}] {} = {} is {}, from the application",
        config.node(), plugin.slot().key(), plugin.name(), plugin.getClass().getName()));
    return assembly;
  }
}
