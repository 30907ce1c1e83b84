package io.synod.commands.node;

import io.synod.api.membership.Seat;
import io.synod.commands.application.DefaultApplication;
import io.synod.commands.cli.CommandFailedException;
import io.synod.reconfig.master.MasterSettings;
import io.synod.runtime.Synod;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.RuntimeSettings;
import io.synod.runtime.config.Variant;
import io.synod.security.PlainText;
import io.synod.security.SecuritySettings;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads configuration files that contain keys of the node and of the application. */
public final class ConfigurationLoader {
  private static final DefaultApplication APPLICATION = DefaultApplication.installed();

  private ConfigurationLoader() {}

  /** Resolves a configuration, with the checks of the application. */
  public static NodeConfig resolve(Path file, Map<String, String> overrides)
      throws InvalidConfigurationException {
    return NodeConfig.resolve(Synod.catalog(APPLICATION.settings()),
        ConfigurationInputs.of(file, overrides), APPLICATION::errors);
  }

  /** Resolves a configuration, or ends the command with all errors, as wrong usage. */
  public static NodeConfig required(Path file, Map<String, String> overrides) {
    try {
      return resolve(file, overrides);
    } catch (InvalidConfigurationException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    }
  }

  /** Resolves a file for a program that starts no node, so that no certificates are needed. */
  public static NodeConfig withoutKeys(Path file, Map<String, String> overrides)
      throws InvalidConfigurationException {
    Map<String, String> keys = new LinkedHashMap<>(overrides);
    keys.put(SecuritySettings.KEYS.key(), "");
    return NodeConfig.resolve(catalog(), ConfigurationInputs.of(file, keys));
  }

  /**
   * The configuration of node n1 in a cluster of a variant, whose members are named n1, n2, … It
   * need not be able to start: there are neither keys nor directories.
   *
   * @param file further keys, except for members and the names of machines
   * @param overrides keys that replace all others
   */
  public static NodeConfig ofVariant(
      Variant variant, int nodes, Optional<Path> file, Map<String, String> overrides)
      throws InvalidConfigurationException {
    return of(new ClusterLayout(variant, nodes), file, overrides);
  }

  /** The same for members that may have sites. */
  public static NodeConfig of(
      ClusterLayout layout, Optional<Path> file, Map<String, String> overrides)
      throws InvalidConfigurationException {
    Variant variant = layout.variant();
    Map<String, String> keys = new LinkedHashMap<>();
    keys.put(RuntimeSettings.VARIANT.key(), variant.name());
    keys.put(RuntimeSettings.NODE.key(), "n1");
    keys.put(RuntimeSettings.DATA.key(), "data/n1");
    keys.put(RuntimeSettings.LISTEN.key(), "");
    keys.put(SecuritySettings.KEYS.key(), "");
    Stream<Seat> processes = IntStream.range(0, layout.processes()).mapToObj(i ->
        layout.seat(i, Seat.parse("n" + (i + 1) + "@n" + (i + 1) + ":7371")));
    keys.put(RuntimeSettings.MEMBERS.key(), Stream.concat(processes,
        layout.passive(id -> "/acceptors/" + id).stream())
        .map(Seat::toString).collect(Collectors.joining(",")));
    if (VariantPlugins.of(variant).hasMaster()) {
      keys.put(MasterSettings.SERVERS.key(), "m1:6379,m2:6379,m3:6379");
    }
    keys.putAll(overrides);
    return NodeConfig.resolve(catalog(), new ConfigurationInputs(file, keys, System.getenv()));
  }

  /**
   * The same for {@code --variant} of a command that starts such a cluster. Prints the warnings, or
   * ends the command with all errors before anything starts.
   */
  public static NodeConfig checked(
      Variant variant, int nodes, Map<String, String> overrides, PrintWriter err) {
    return checked(new ClusterLayout(variant, nodes), overrides, err);
  }

  /** The same for members that may have sites. */
  public static NodeConfig checked(
      ClusterLayout layout, Map<String, String> overrides, PrintWriter err) {
    try {
      NodeConfig config = of(layout, Optional.empty(), overrides);
      warn(config.warnings(), err);
      return config;
    } catch (InvalidConfigurationException e) {
      throw CommandFailedException.usage("--variant " + layout.variant().name() + " with --nodes "
          + layout.processes() + ": " + e.getMessage(), e);
    }
  }

  /** Prints the warnings of a configuration, for a command that starts no node. */
  public static void warn(Collection<String> warnings, PrintWriter err) {
    warnings.forEach(warning -> err.println("synod: warning: " + PlainText.line(warning)));
    err.flush();
  }

  /** The plugins and keys of a server. */
  public static Catalog catalog() {
    try {
      return Synod.catalog(APPLICATION.settings());
    } catch (InvalidConfigurationException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    }
  }
}
