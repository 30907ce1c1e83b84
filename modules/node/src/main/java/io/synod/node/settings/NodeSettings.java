package io.synod.node.settings;

import io.synod.api.election.LeaderSupport;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.membership.MemberSetup;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Setting;
import io.synod.api.plugin.Slot;
import io.synod.node.leader.LeaderPreference;
import io.synod.reconfig.rules.NodeTraits;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The settings of a node that concern its store or its peers. None of them is a secret.
 *
 * @param values texts by key: those of {@link #valuesOf}, {@link #RELEASE} and {@link #TLS}
 * @param readLease the longest read lease that the acceptor grants
 * @param commonElection creates the election that all members use while their own ones differ
 * @param masterHasKey whether the configuration master has this cluster's key; empty if no master
 *     is configured or answers. May block; asked only at the first start of an older store
 * @param listsMembers whether a file names the first members, which a host's replicas do not have
 * @param traits what the rules for configurations must know about the plugins
 * @param machine names the state machine, for those who later read the store without its node
 */
public record NodeSettings(
    SortedMap<String, String> values, Duration readLease, ElectionFactory commonElection,
    Supplier<Optional<Boolean>> masterHasKey, boolean listsMembers, NodeTraits traits,
    Optional<String> machine) {
  /** The key under which a store has the state machine of its last start. */
  public static final String MACHINE = "synod.machine";
  /** The key for the release among the values. */
  public static final String RELEASE = "release";
  /** The key for the use of TLS among the values. */
  public static final String TLS = "tls";

  static final String REGISTER = Slot.REGISTER.key();
  static final String CONSENSUS = Slot.CONSENSUS.key();
  static final String RECONFIG = Slot.RECONFIG.key();
  static final String READ_LEASE = "synod.lease.duration";

  /** A store records these, and refuses values that do not fit. */
  static final List<String> FIXED = List.of(REGISTER, RECONFIG);
  /** Nodes that differ in these cannot elect a leader together. */
  static final List<String> OF_ELECTION =
      List.of(Slot.ELECTION.key(), "synod.election.leader", "synod.election.lease");
  /** A read lease relies on these being the same at the leader and the acceptors. */
  static final List<String> OF_READ_LEASES = List.of(READ_LEASE, "synod.clock.drift-percent");

  private static final List<String> OF_NO_PLUGIN = List.of(LeaderPreference.PREFER.key());

  /** The keys that all members should have alike. */
  static final List<String> COMPARED = Stream.of(FIXED, OF_ELECTION, OF_READ_LEASES,
          OF_NO_PLUGIN, List.of(CONSENSUS, Slot.BROADCAST.key(), "synod.election.confirm",
              "synod.master.servers", "synod.master.key"))
      .flatMap(List::stream).toList();

  /** Creates an election. */
  public interface ElectionFactory {
    /** See {@link Plugins.Election#create}. */
    WeakLeaderElection create(NodeContext context, Function<Configuration, LeaderSupport> support);
  }

  /** Copies the values. */
  public NodeSettings {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }

  /** For a node whose file names the first members. */
  public NodeSettings(SortedMap<String, String> values, Duration readLease,
      ElectionFactory commonElection, Supplier<Optional<Boolean>> masterHasKey, NodeTraits traits) {
    this(values, readLease, commonElection, masterHasKey, true, traits, Optional.empty());
  }

  /**
   * The names of these plugins, and those of {@code texts} that are compared and have an effect
   * with them.
   *
   * @param texts the values of the node by key; may have any keys
   */
  public static SortedMap<String, String> valuesOf(
      Map<Slot, ? extends Plugin> chosen, Map<String, String> texts) {
    SortedMap<String, String> values = new TreeMap<>();
    Stream.concat(OF_NO_PLUGIN.stream(), chosen.values().stream()
            .flatMap(plugin -> plugin.settings().stream()).map(Setting::key))
        .filter(key -> COMPARED.contains(key) && texts.containsKey(key))
        .forEach(key -> values.put(key, texts.get(key)));
    chosen.forEach((slot, plugin) -> values.put(slot.key(), plugin.name()));
    if (chosen.get(Slot.REGISTER) instanceof Plugins.Register register) {
      values.putAll(RegisterKind.of(register).values());
    }
    return values;
  }

  RegisterKind register() {
    return RegisterKind.in(values).orElseThrow();
  }

  /** Whether that consensus is Synod's own, whose names only choose the mode of era 0. */
  public static boolean namesMode(String consensus) {
    return Stream.of(ConsensusMode.values()).anyMatch(mode -> mode.label().equals(consensus));
  }

  /** The value that counts in that era, if a node has this one. */
  static String inEffect(String key, String value, Configuration era) {
    return key.equals(CONSENSUS) && namesMode(value)
        ? era.mode().map(ConsensusMode::label).orElse(value) : value;
  }

  /** What a node with these values runs in that era. */
  static MemberSetup setup(Map<String, String> values, Configuration era) {
    return new MemberSetup(values.getOrDefault(Slot.STORAGE.key(), ""),
        values.getOrDefault(Slot.TRANSPORT.key(), ""), values.getOrDefault(TLS, ""),
        values.getOrDefault(Slot.ELECTION.key(), ""), values.getOrDefault(RELEASE, ""),
        values.getOrDefault(REGISTER, ""),
        inEffect(CONSENSUS, values.getOrDefault(CONSENSUS, ""), era));
  }
}
