package io.synod.tools.sim;

import io.synod.api.membership.Seat;
import io.synod.api.model.Member;
import io.synod.api.model.Role;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.api.plugin.VariantNames;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.command.ConfigurationLoader;
import io.synod.server.command.OptionValues;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.Variants;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that simulate a configuration instead of a named variant. */
final class ConfigurationOptions {
  /** The smaller one of the numbers of nodes that the simulator draws. */
  private static final int NODES = 3;
  private static final Seat BUCKET = Seat.parse("witness@s3://bucket/witness=auxiliary");

  @Option(names = "--config", paramLabel = "FILE",
      description = "simulates this configuration of a node, with as many nodes as it has members")
  private Path file;

  @Option(names = "-D", paramLabel = "key=value",
      description = "changes a configuration key, such as synod.quorum=grid; may be repeated;"
          + " plugins in jars can be chosen, too")
  private Map<String, String> overrides = new LinkedHashMap<>();

  private final Set<String> warnings = new LinkedHashSet<>();

  /** The warnings about the configurations of all simulations so far, each once. */
  Set<String> warnings() {
    return warnings;
  }

  /** Whether there is a file, which may name the variant. */
  boolean isFile() {
    return file != null;
  }

  /** The variant that {@code -D} names. */
  Optional<String> variantKey() {
    return Optional.ofNullable(overrides.get("synod.variant"));
  }

  /** Whether the user has given any of these options. */
  boolean given() {
    return file != null || !overrides.isEmpty();
  }

  /**
   * A simulation of the configuration. Refuses a wrong configuration with all errors.
   *
   * @param variant replaces the variant of the file; required without a file
   * @param nodes 0 if the user has not chosen their number
   */
  Simulation simulation(Optional<String> variant, int nodes) {
    if (variantKey().isEmpty()) {
      variant.filter(name -> !name.equals(Variants.WITNESS)).ifPresent(OptionValues::checkVariant);
    }
    try {
      if (file == null) {
        int members = nodes == 0 ? NODES : nodes;
        NodeConfig config = variant.orElseThrow().equals(Variants.WITNESS)
            ? load("cheap-paxos", members, List.of(BUCKET))
            : load(variant.orElseThrow(), members, List.of());
        return Simulation.of(variant(variant.orElseThrow(), config, config)).nodes(nodes);
      }
      Map<String, String> keys = new LinkedHashMap<>(overrides);
      variant.ifPresent(name -> keys.put("synod.variant", name));
      NodeConfig written = ConfigurationLoader.withoutKeys(file, keys);
      int members = nodes == 0 ? written.members().size() : nodes;
      List<Seat> witnesses = written.initialConfiguration().passive().stream()
          .filter(member -> member.role() == Role.AUXILIARY).map(Seat::of).toList();
      NodeConfig config = load(written.variant().name(), members, witnesses);
      return Simulation.of(variant(config.variant().name(), config, written)).nodes(members);
    } catch (InvalidConfigurationException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    }
  }

  /** The configuration with the names that simulated nodes have. */
  private NodeConfig load(String variant, int nodes, List<Seat> witnesses)
      throws InvalidConfigurationException {
    Map<String, String> keys = new LinkedHashMap<>(overrides);
    if (!witnesses.isEmpty()) {
      keys.putIfAbsent("synod.members", Stream.concat(
          IntStream.rangeClosed(1, nodes).mapToObj(i -> "n" + i + "@n" + i + ":7371"),
          witnesses.stream().map(Seat::toString)).collect(Collectors.joining(",")));
    }
    NodeConfig config =
        ConfigurationLoader.ofVariant(variant, nodes, Optional.ofNullable(file), keys);
    warnings.addAll(config.warnings());
    return config;
  }

  private static Variant variant(String name, NodeConfig config, NodeConfig written) {
    String passive = written.initialConfiguration().passive().stream().map(Member::acceptor)
        .map(address -> address.getScheme()).findFirst().orElse("none");
    return new Variant(
        VariantNames.wellKnown(name), passive,
        config.module(Slot.REGISTER, Plugins.Register.class),
        config.module(Slot.CONSENSUS, Plugins.Consensus.class),
        config.module(Slot.ELECTION, Plugins.Election.class),
        config.module(Slot.BROADCAST, Plugins.Broadcast.class),
        config.module(Slot.QUORUM, Plugins.Quorum.class),
        config.module(Slot.RECONFIG, Plugins.Reconfig.class),
        config::quorum, config.settings());
  }

  /** These options as text, each after a space. */
  String replay() {
    StringBuilder text = new StringBuilder(file == null ? "" : " --config " + file);
    overrides.forEach((key, value) -> text.append(" -D ").append(key).append('=').append(value));
    return text.toString();
  }
}
