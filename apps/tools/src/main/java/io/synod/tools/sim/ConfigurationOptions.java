package io.synod.tools.sim;

import io.synod.api.membership.Seat;
import io.synod.api.model.Member;
import io.synod.api.model.Role;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Slot;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.node.ClusterLayout;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.commands.node.OptionValues;
import io.synod.commands.site.SiteLayout;
import io.synod.commands.site.SiteOptions;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.VariantLookup;
import io.synod.testkit.simulator.SimulatedSites;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantMarks;
import io.synod.testkit.simulator.Variants;
import io.synod.tools.cluster.WitnessName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that simulate a configuration instead of a named variant. */
final class ConfigurationOptions {
  /** The numbers of nodes with which a variant is checked if none is given, until one fits. */
  private static final List<Integer> SIZES = List.of(3, 5, 4, 6, 7, 8, 9, 2);
  private static final int MAX_IN_SITES = 9;
  private static final Seat BUCKET = Seat.parse("witness@s3://bucket/witness=auxiliary");

  @Option(names = "--config", paramLabel = "FILE",
      description = "simulates this configuration of a node, with as many nodes as it has members")
  private Path file;

  @Option(names = "-D", paramLabel = "key=value",
      description = "changes a configuration key, such as synod.quorum=grid; may be repeated;"
          + " plugins in jars can be chosen, too")
  private Map<String, String> overrides = new LinkedHashMap<>();

  @Mixin
  private SiteOptions sites = new SiteOptions();

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  private final Set<String> warnings = new LinkedHashSet<>();

  private SiteLayout layout = SiteLayout.NONE;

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
    return file != null || !overrides.isEmpty() || sites.isGiven();
  }

  /** What is simulated; {@code nodes} is 0 if each seed draws their number. */
  record Configured(Variant variant, int nodes) {}

  /** The simulator takes names only as the plugins write them. */
  static String spelled(String variant) {
    return variant.equals(variant.toLowerCase(Locale.ROOT)) ? variant
        : VariantLookup.here(ConfigurationLoader.catalog()).spelled(WitnessName.spelled(variant));
  }

  /** Whether this variant has files; they are checked like the configuration of a node. */
  static boolean hasFiles(String variant) {
    return !Variants.names().contains(variant) && !OptionValues
        .composedVariant(WitnessName.ofNodes(variant).orElse(variant)).files().isEmpty();
  }

  /**
   * The configuration for the simulator. Refuses a wrong one with all errors.
   *
   * @param variant replaces the variant of the file; required without a file
   * @param nodes 0 if the user has not chosen their number
   */
  Configured configured(Optional<String> variant, Optional<String> election, int nodes) {
    Map<String, String> keys = new LinkedHashMap<>(overrides);
    keys.remove("synod.variant");
    election.ifPresent(name -> keys.put(Slot.ELECTION.key(), name));
    try {
      if (file == null || sites.hasSites()) {
        layout = sites.layout(spec, MAX_IN_SITES);
      }
      int wanted = layout.isEmpty() ? nodes : layout.sites().size();
      if (file == null) {
        return new Configured(withoutFile(variant.orElseThrow(), keys, wanted), wanted);
      }
      variant.ifPresent(name -> keys.put("synod.variant", name));
      NodeConfig written = ConfigurationLoader.withoutKeys(file, keys);
      int members = wanted == 0 ? written.members().size() : wanted;
      layout = layout.isEmpty() ? sites.layoutOf(written.initialConfiguration()) : layout;
      List<Seat> witnesses = written.initialConfiguration().passive().stream()
          .filter(member -> member.role() == Role.AUXILIARY).map(Seat::of).toList();
      NodeConfig config = load(written.variant(), keys, members, witnesses);
      return new Configured(variant(config.variant().name(), config, written), members);
    } catch (InvalidConfigurationException e) {
      throw CommandFailedException.usage(e.getMessage(), e);
    }
  }

  private Variant withoutFile(String name, Map<String, String> keys, int nodes)
      throws InvalidConfigurationException {
    Optional<String> besideWitness = WitnessName.ofNodes(name);
    var variant = OptionValues.variant(besideWitness.orElse(name));
    List<Seat> witnesses = besideWitness.isPresent() ? List.of(BUCKET) : List.of();
    List<InvalidConfigurationException> refusals = new ArrayList<>();
    for (int size : nodes == 0 ? SIZES : List.of(nodes)) {
      try {
        NodeConfig config = load(variant, keys, size, witnesses);
        return variant(besideWitness.isPresent() ? name : variant.name(), config, config);
      } catch (InvalidConfigurationException e) {
        refusals.add(e);
      }
    }
    throw refusals.get(0);
  }

  /** The configuration with the names that simulated nodes have. */
  private NodeConfig load(
      io.synod.runtime.config.Variant variant, Map<String, String> given, int nodes,
      List<Seat> witnesses) throws InvalidConfigurationException {
    Map<String, String> keys = new LinkedHashMap<>(given);
    if (!witnesses.isEmpty()) {
      keys.putIfAbsent("synod.members", Stream.concat(
          IntStream.range(0, nodes).mapToObj(
              i -> layout.place(i, Seat.parse("n" + (i + 1) + "@n" + (i + 1) + ":7371"))),
          layout.place(witnesses).stream()).map(Seat::toString).collect(Collectors.joining(",")));
    }
    NodeConfig config = ConfigurationLoader.of(
        new ClusterLayout(variant, nodes, layout), Optional.ofNullable(file), keys);
    warnings.addAll(config.warnings());
    return config;
  }

  private Variant variant(String name, NodeConfig config, NodeConfig written) {
    String passive = written.initialConfiguration().passive().stream().map(Member::acceptor)
        .map(address -> address.getScheme()).findFirst().orElse("none");
    return new SimulatedSites(layout.sites(), layout.distances()).in(new Variant(
        name, passive,
        config.module(Slot.REGISTER, Plugins.Register.class),
        config.module(Slot.CONSENSUS, Plugins.Consensus.class),
        config.module(Slot.ELECTION, Plugins.Election.class),
        config.module(Slot.BROADCAST, Plugins.Broadcast.class),
        config.module(Slot.QUORUM, Plugins.Quorum.class),
        config.module(Slot.RECONFIG, Plugins.Reconfig.class),
        config::quorum, VariantMarks.marked(config.settings(), config.variant().keepsRegisters(),
            !config.variant().base().equals(config.variant().name()))));
  }

  /** These options as text, each after a space. */
  String replay() {
    StringBuilder text =
        new StringBuilder(file == null ? "" : " --config " + FailureReport.word(file.toString()));
    overrides.forEach((key, value) -> {
      if (!key.equals("synod.variant")) { // the replay has it as --variant
        text.append(" -D ").append(FailureReport.word(key + "=" + value));
      }
    });
    return text + sites.replay();
  }
}
