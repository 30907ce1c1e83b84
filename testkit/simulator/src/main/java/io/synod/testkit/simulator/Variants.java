package io.synod.testkit.simulator;

import io.synod.api.plugin.InstalledPlugins;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.plugin.VariantNames;
import io.synod.election.fixed.FixedPlugin;
import io.synod.node.variant.Choice;
import io.synod.node.variant.ComposedVariant;
import io.synod.node.variant.QuorumKeys;
import io.synod.node.variant.VariantDefaults;
import io.synod.node.variant.VariantFiles;
import io.synod.node.variant.VariantResolver;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The named variants, composed of plugins on the class path. */
public final class Variants {
  /** Atomic registers: there is no log, and so no state machine. */
  public static final String ABD = "abd";

  /** {@code cheap-paxos} whose auxiliary is an object in a bucket. */
  public static final String WITNESS = "witness";

  /** In the order of the columns of a campaign. */
  private static final List<String> NAMES =
      List.of("multi-paxos", "paxos", "crash-stop", "diskless", "cheap-paxos", "unstable-processes",
          "disk-paxos", "sql", "shared-storage", "vertical-paxos", WITNESS);

  private final List<Plugin> plugins;
  private final List<String> leftOut;

  /** Searches for plugins, which may read jars. */
  public Variants() {
    InstalledPlugins installed = InstalledPlugins.find(Variants.class.getClassLoader());
    plugins = installed.usable();
    leftOut = installed.problems();
  }

  private Variants(List<Plugin> plugins, List<String> leftOut) {
    this.plugins = plugins;
    this.leftOut = leftOut;
  }

  /** A copy that also has these plugins, each in the place of one with its name. */
  Variants including(List<Plugin> own) {
    Stream<Plugin> others = plugins.stream().filter(plugin -> own.stream()
        .noneMatch(mine -> mine.slot() == plugin.slot() && mine.name().equals(plugin.name())));
    return new Variants(Stream.concat(own.stream(), others).toList(), leftOut);
  }

  List<Plugin> plugins() {
    return plugins;
  }

  /** The plugin with this name, which may be followed by parameters. */
  Optional<Plugin> find(Slot slot, String name) {
    String wanted = VariantNames.plugin(slot, slot == Slot.QUORUM ? Quorums.name(name) : name);
    return plugins.stream()
        .filter(plugin -> plugin.slot() == slot && plugin.name().equals(wanted)).findFirst();
  }

  /** The names that {@link #named} knows, of variants with a log; {@link #ABD} has none. */
  public static List<String> names() {
    return NAMES;
  }

  /**
   * Fast Paxos in the sense of the paper: a leader reads once and then only writes. The default.
   */
  public Variant multiPaxos() {
    return named("multi-paxos");
  }

  /**
   * Crash-recovery as in section 5 of the paper: one instance at a time, with a read and a write
   * for each.
   */
  public Variant paxos() {
    return named("paxos");
  }

  /** Votes in memory: a crashed node never votes again. */
  public Variant crashStop() {
    return named("crash-stop");
  }

  /** Votes in memory, with quorums that take this into account. */
  public Variant diskless() {
    return named("diskless");
  }

  /** Auxiliaries do nothing as long as all main acceptors answer. */
  public Variant cheapPaxos() {
    return named("cheap-paxos");
  }

  /**
   * Like Multi-Paxos, with a leader that does not crash and recover again and again (figures 17 and
   * 28).
   */
  public Variant unstableProcesses() {
    return named("unstable-processes");
  }

  /** Write-all quorums that survive failures, because a separate group keeps the configurations. */
  public Variant verticalPaxos() {
    return named("vertical-paxos");
  }

  /** Atomic registers without consensus; only the slot for quorums matters. */
  public Variant abd() {
    return named(ABD);
  }

  /** Like Multi-Paxos, with passive acceptors (figure 18). */
  public Variant diskPaxos() {
    return named("disk-paxos");
  }

  /** Like Multi-Paxos, with databases as acceptors, which are updated by compare-and-swap. */
  public Variant sql() {
    return named("sql");
  }

  /** A copy of a variant with another election; refuses one that no plugin offers. */
  public Variant electing(Variant variant, String election) {
    Variant electing = variant.with(option(Slot.ELECTION, election, Plugins.Election.class));
    return election.equals("fixed") && !electing.settings().has(FixedPlugin.LEADER)
        ? electing.with(FixedPlugin.LEADER, "n1") : electing;
  }

  /**
   * A copy of a variant with one configuration key changed.
   *
   * @param key a slot such as {@code synod.quorum}, or a setting of a plugin of the variant
   * @param value the name of a plugin on the class path, quorums such as {@code flexible:read=3},
   *     or a value of the setting's type
   */
  public Variant with(Variant variant, String key, Object value) {
    for (Slot slot : Slot.values()) {
      if (slot.key().equals(key)) {
        return choosing(variant, slot, value.toString());
      }
    }
    return variant.with(key, value);
  }

  private Variant choosing(Variant variant, Slot slot, String name) {
    return switch (slot) {
      case REGISTER -> variant.with(option(slot, name, Plugins.Register.class));
      case CONSENSUS -> variant.with(option(slot, name, Plugins.Consensus.class));
      case ELECTION -> electing(variant, name);
      case BROADCAST -> variant.with(option(slot, name, Plugins.Broadcast.class));
      case QUORUM -> withQuorums(variant, name);
      case RECONFIG -> variant.with(option(slot, name, Plugins.Reconfig.class));
      case STORAGE, TRANSPORT, PASSIVE -> throw new IllegalArgumentException(
          "the simulator has its own disks and network: omit " + slot.key());
    };
  }

  private Variant withQuorums(Variant variant, String spec) {
    Variant chosen = variant.with(option(Slot.QUORUM, Quorums.name(spec), Plugins.Quorum.class));
    if (spec.contains(":")) {
      Map<String, Object> keys = QuorumKeys.of(spec, plugins, key -> Optional.empty());
      for (Setting<?> setting : chosen.quorum().settings()) {
        chosen = chosen.with(setting, keys.get(setting.key()));
      }
    }
    return chosen;
  }

  /**
   * The variant that {@code synod.variant} names so: a built-in one, a variant file, or a mixture
   * such as {@code diskless+unstable-processes} or {@code multi-paxos+lease+flexible:read=3}. A
   * file is given by its path, or by its name in the working directory or on the class path;
   * reading it needs the artifact {@code synod} on the class path. The storage and the transport of
   * a variant have no effect.
   *
   * @throws IllegalArgumentException for an unknown name, a wrong file, or parts that select
   *     different options for one slot
   */
  public Variant named(String given) {
    VariantFiles files = new RuntimeFiles(plugins);
    ComposedVariant composed = new VariantResolver(builtIn(), plugins, files).resolve(given);
    Map<String, Choice> written = new TreeMap<>(composed.choices());
    written.values().removeIf(choice -> !choice.written());
    Settings settings = written.isEmpty() ? Settings.DEFAULTS : files.settings(written);
    Variant variant = new Variant(
        composed.name(), composed.passive().orElse("none"),
        option(Slot.REGISTER, composed.plugin(Slot.REGISTER), Plugins.Register.class),
        option(Slot.CONSENSUS, composed.plugin(Slot.CONSENSUS), Plugins.Consensus.class),
        option(Slot.ELECTION, composed.plugin(Slot.ELECTION), Plugins.Election.class),
        option(Slot.BROADCAST, composed.plugin(Slot.BROADCAST), Plugins.Broadcast.class),
        option(Slot.QUORUM, composed.plugin(Slot.QUORUM), Plugins.Quorum.class),
        option(Slot.RECONFIG, composed.plugin(Slot.RECONFIG), Plugins.Reconfig.class),
        quorum -> option(Slot.QUORUM, quorum, Plugins.Quorum.class),
        VariantMarks.marked(settings, composed.base().equals(ABD), !composed.files().isEmpty()));
    for (Setting<?> setting : variant.settingsOfPlugins().toList()) {
      Choice choice = composed.choices().get(setting.key());
      if (choice != null && !choice.written()) {
        variant = variant.with(setting, choice.value());
      }
    }
    return valid(electing(variant, composed.plugin(Slot.ELECTION)));
  }

  private static Variant valid(Variant variant) {
    List<String> errors = variant.plugins().stream()
        .filter(plugin -> plugin.slot() != Slot.RECONFIG) // the simulator has its own master
        .flatMap(plugin -> plugin.validate(variant.settings()).stream()).toList();
    if (!errors.isEmpty()) {
      throw new IllegalArgumentException(variant.name() + ": " + String.join("; ", errors));
    }
    return variant;
  }

  private static List<VariantDefaults> builtIn() {
    List<VariantDefaults> all = new ArrayList<>(VariantDefaults.all());
    all.add(new VariantDefaults(WITNESS, "cheap-paxos whose auxiliary is in a bucket",
        Map.of(Slot.QUORUM.key(), "cheap", Slot.REGISTER.key(), "stable"), Optional.of("s3")));
    return all;
  }

  private <T extends Plugin> T option(Slot slot, String name, Class<T> type) {
    return find(slot, name).map(type::cast)
        .orElseThrow(() -> new IllegalArgumentException(
            "no plugin on the class path offers " + slot.key() + " = " + name
                + leftOut.stream().map("; "::concat).collect(Collectors.joining())));
  }
}
