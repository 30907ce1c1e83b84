package io.synod.testkit.simulator;

import io.synod.api.plugin.InstalledPlugins;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.api.plugin.VariantNames;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The named variants, composed of plugins on the class path. */
public final class Variants {
  /** Atomic registers: there is no log, and so no state machine. */
  public static final String ABD = "abd";

  /** {@code cheap-paxos} whose auxiliary is an object in a bucket. */
  public static final String WITNESS = "witness";

  private static final List<String> NAMES =
      List.of("multi-paxos", "paxos", "crash-stop", "diskless", "cheap-paxos", "unstable-processes",
          "disk-paxos", "sql", "shared-storage", "vertical-paxos", WITNESS);

  private static final String AND = "+";
  /** All acceptors are nodes. */
  private static final String NONE = "none";
  /** The options that each variant selects in addition to the common defaults. */
  private static final Map<String, Map<Slot, String>> CHOICES = Map.ofEntries(
      Map.entry("multi-paxos", Map.of(Slot.CONSENSUS, "fast")),
      Map.entry("paxos", Map.of(Slot.CONSENSUS, "classic")),
      Map.entry("crash-stop", Map.of(Slot.REGISTER, "volatile")),
      Map.entry("diskless", Map.of(Slot.REGISTER, "volatile", Slot.QUORUM, "diskless")),
      Map.entry("cheap-paxos", Map.of(Slot.QUORUM, "cheap", Slot.PASSIVE, NONE)),
      Map.entry("unstable-processes", Map.of(Slot.ELECTION, "unstable-processes")),
      Map.entry("disk-paxos", Map.of(Slot.REGISTER, "stable", Slot.PASSIVE, "disk")),
      Map.entry("sql", Map.of(Slot.REGISTER, "stable", Slot.PASSIVE, "jdbc")),
      Map.entry("shared-storage", Map.of(Slot.REGISTER, "stable", Slot.PASSIVE, "leased")),
      Map.entry("vertical-paxos", Map.of(
          Slot.CONSENSUS, "fast", Slot.QUORUM, "all", Slot.RECONFIG, "master", Slot.PASSIVE,
          NONE)),
      Map.entry(WITNESS, Map.of(
          Slot.REGISTER, "stable", Slot.QUORUM, "cheap", Slot.PASSIVE, "s3")));

  private final List<Plugin> plugins;
  private final List<String> leftOut;

  /** Searches for plugins, which may read jars. */
  public Variants() {
    InstalledPlugins installed = InstalledPlugins.find(Variants.class.getClassLoader());
    plugins = installed.usable();
    leftOut = installed.problems();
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
    return compose(ABD, Map.of());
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
    return election.equals("fixed") ? electing.with("synod.election.leader", "n1") : electing;
  }

  /**
   * A copy of a variant with one configuration key changed.
   *
   * @param key a slot such as {@code synod.quorum}, or a setting of a plugin of the variant
   * @param value the name of a plugin on the class path, or a value of the setting's type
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
      case QUORUM -> variant.with(option(slot, name, Plugins.Quorum.class));
      case RECONFIG -> variant.with(option(slot, name, Plugins.Reconfig.class));
      case STORAGE, TRANSPORT, PASSIVE -> throw new IllegalArgumentException(
          "the simulator has its own disks and network: omit " + slot.key());
    };
  }

  /**
   * The variant with that name, or a combination, as in {@code diskless+unstable-processes}; an
   * election may be part of it, as in {@code multi-paxos+lease}. Refuses an unknown name with a
   * list of the known ones, and two parts that select different options for one slot.
   */
  public Variant named(String given) {
    String name = Arrays.stream(given.split(Pattern.quote(AND), -1))
        .map(VariantNames::wellKnown).collect(Collectors.joining(AND));
    if (name.equals(ABD)) {
      return abd();
    }
    Map<Slot, String> choices = new EnumMap<>(Slot.class);
    Map<Slot, String> chosenBy = new EnumMap<>(Slot.class);
    for (String part : name.split(Pattern.quote(AND), -1)) {
      choices(part).forEach((slot, option) -> {
        String other = choices.putIfAbsent(slot, option);
        String by = chosenBy.putIfAbsent(slot, part);
        if (other != null && !other.equals(option)) {
          throw new IllegalArgumentException(by + " and " + part + " contradict each other: "
              + slot.key() + " = " + other + " and " + slot.key() + " = " + option);
        }
      });
    }
    return settings(compose(name, choices), choices);
  }

  private Map<Slot, String> choices(String part) {
    String name = VariantNames.plugin(Slot.ELECTION, part);
    boolean election = plugins.stream()
        .anyMatch(plugin -> plugin.slot() == Slot.ELECTION && plugin.name().equals(name));
    Map<Slot, String> known = CHOICES.get(part);
    if (known == null && !election) {
      throw new IllegalArgumentException(
          "no variant is named '" + part + "'; known: " + String.join(", ", NAMES) + ", " + ABD);
    }
    return known == null ? Map.of(Slot.ELECTION, name) : known;
  }

  /** The settings that an option needs, unless another part of the variant sets them. */
  private static Variant settings(Variant variant, Map<Slot, String> choices) {
    Variant set = variant;
    if ("classic".equals(choices.get(Slot.CONSENSUS))) {
      set = set.with("synod.broadcast.window", 1)
          .with("synod.broadcast.forced-delivery", variant.register().stable());
    }
    if ("master".equals(choices.get(Slot.RECONFIG)) && !choices.containsKey(Slot.ELECTION)) {
      set = set.with("synod.election.confirm", "self");
    }
    return "fixed".equals(choices.get(Slot.ELECTION))
        ? set.with("synod.election.leader", "n1") : set;
  }

  private Variant compose(String name, Map<Slot, String> choices) {
    return new Variant(
        name, choices.getOrDefault(Slot.PASSIVE, NONE),
        option(Slot.REGISTER, choices.getOrDefault(Slot.REGISTER, "stable"),
            Plugins.Register.class),
        option(Slot.CONSENSUS, choices.getOrDefault(Slot.CONSENSUS, "fast"),
            Plugins.Consensus.class),
        option(Slot.ELECTION, choices.getOrDefault(Slot.ELECTION, "omega"),
            Plugins.Election.class),
        option(Slot.BROADCAST, "pipelined", Plugins.Broadcast.class),
        option(Slot.QUORUM, choices.getOrDefault(Slot.QUORUM, "majority"), Plugins.Quorum.class),
        option(Slot.RECONFIG, choices.getOrDefault(Slot.RECONFIG, "log"),
            Plugins.Reconfig.class),
        quorum -> option(Slot.QUORUM, quorum, Plugins.Quorum.class),
        Settings.DEFAULTS);
  }

  private <T extends Plugin> T option(Slot slot, String name, Class<T> type) {
    String wanted = VariantNames.plugin(slot, name);
    return plugins.stream()
        .filter(plugin -> plugin.slot() == slot && plugin.name().equals(wanted))
        .map(type::cast)
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(
            "no plugin on the class path offers " + slot.key() + " = " + name
                + leftOut.stream().map("; "::concat).collect(Collectors.joining())));
  }
}
