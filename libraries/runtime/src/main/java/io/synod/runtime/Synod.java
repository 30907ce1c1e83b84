package io.synod.runtime;

import io.synod.api.plugin.Setting;
import io.synod.api.plugin.ShippedPlugins;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The entry point for programs that embed Synod. {@link #node()} builds and starts a node in this
 * process. {@link #catalog} and {@link #check} show plugins and check configurations without
 * starting anything.
 */
public final class Synod {
  private Synod() {}

  /** A builder for a node of this process; start it with {@link NodeBuilder#start}. */
  public static NodeBuilder node() {
    return new NodeBuilder();
  }

  /** A builder for a host, which runs many groups; start it with {@link HostBuilder#start}. */
  public static HostBuilder host() {
    return new HostBuilder();
  }

  /**
   * All plugins, variants and configuration keys on the class path.
   *
   * @param more keys of the program that embeds the node, such as the ports of a server
   */
  public static Catalog catalog(List<Setting<?>> more) throws InvalidConfigurationException {
    return Catalog.discover(ShippedPlugins.loaderFor(Synod.class), InstalledAdmin.besides(more));
  }

  /**
   * All plugins, variants and configuration keys on the class path, without keys of the program.
   */
  public static Catalog catalog() throws InvalidConfigurationException {
    return catalog(List.of());
  }

  /** Reads and checks a configuration file and starts nothing. The exception lists all errors. */
  public static NodeConfig check(Path file, Map<String, String> overrides)
      throws InvalidConfigurationException {
    return NodeConfig.resolve(catalog(), ConfigurationInputs.of(file, overrides));
  }
}
