package io.synod.node.settings;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.election.LeaderSupport;
import io.synod.api.format.Feature;
import io.synod.api.format.Formats;
import io.synod.api.membership.MemberSetup;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.ReadLeaseGranted;
import io.synod.api.message.RegisterMessage.RequestReadLease;
import io.synod.api.message.StoreCheckMessage.CommonHeartbeat;
import io.synod.api.message.StoreCheckMessage.CompareSettings;
import io.synod.api.message.StoreCheckMessage.RunningSettings;
import io.synod.api.message.StoreCheckMessage.SettingsMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.plugin.Slot;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.storage.DurableRecord;
import io.synod.node.finding.Concerns;
import io.synod.node.finding.MemberText;
import io.synod.node.leader.CommonElection;
import io.synod.node.settings.PeerSettings.Difference;
import io.synod.node.store.StoreChecks;
import io.synod.node.store.StoreRefusedException;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Durations;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.NodeTraits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Keeps settings that differ from doing harm: between this start and the store, between this node
 * and its peers, and between the file and the log. Differences between running nodes are normal
 * while an operator changes them one by one; they are named, and what relies on equal values is
 * replaced or suspended meanwhile. Does nothing for a node without settings. Loop thread only.
 */
public final class SettingsAgreement {
  private static final String OVER = "the members have the same settings again";
  private static final int MAX_SHOWN_LENGTH = 200;

  private final ConfigurationSource configurations;
  private final Function<Configuration, QuorumSystem> quorums;
  private final TotalOrderBroadcast broadcast;
  private final boolean stable;
  private final NodeContext context;
  private final CommonElection election;
  private final Formats formats;
  private final StoreChecks store;
  private final StoredSettings stored;
  private final FormerReadLease formerLease;
  private final PeerSettings peers;
  private final Optional<FoundersRegisters> founders;
  private final IgnoredKeys ignored;
  private final ConfigurationRules rules;
  /** Null if the node has no settings to compare. */
  private final NodeSettings own;
  private List<Difference> differences = List.of();
  private boolean leasesSuspended;

  public SettingsAgreement(
      ProtocolStack layers, CommonElection election, Formats formats, StoreChecks store,
      FailureDetector detector, Optional<NodeSettings> settings) {
    this.own = settings.orElse(null);
    this.configurations = layers.configurations();
    this.quorums = layers.quorums();
    this.broadcast = layers.broadcast();
    this.stable = layers.stable();
    this.context = layers.context();
    this.election = election;
    this.formats = formats;
    this.store = store;
    this.stored = new StoredSettings(layers.context(), layers.configurations(), layers.acceptor(),
        layers.stable());
    this.formerLease = new FormerReadLease(layers.context(), layers.acceptor());
    this.peers = new PeerSettings(layers.context(), layers.configurations(), formats,
        detector::hears, settings.map(NodeSettings::values).orElse(Collections.emptySortedMap()),
        this::message);
    this.founders =
        settings.map(given -> new FoundersRegisters(given.register(), peers, store::onMessage));
    this.ignored = new IgnoredKeys(context);
    this.rules = new ConfigurationRules(layers.quorums(), settings.map(NodeSettings::traits)
        .orElseGet(() -> NodeTraits.of(Collections.emptyMap(), context.settings()))
        .running(layers));
    settings.ifPresent(given -> election.prepare(
        common -> given.commonElection().create(common, this::support)));
  }

  /** Which configurations this node can run. */
  public ConfigurationRules rules() {
    return rules;
  }

  public void reportTo(Concerns concerns) {
    if (own != null) {
      concerns.warning(this::warning, OVER, Durations.REMINDER);
      concerns.warning(new ActiveQuorums(context, configurations, rules,
          !own.listsMembers())::warning,
          "the quorums are as they should be");
      concerns.cause(this::warning);
      concerns.cause(this::notCompared);
    }
  }

  private LeaderSupport support(Configuration era) {
    return LeaderSupport.of(quorums, configurations.decidedByLog(era)).apply(era);
  }

  /** Asks nothing, because the answer could wait behind a large message. */
  public boolean readsLinkMessages(NodeId peer) {
    return formats.logHas(Feature.LINK_PROBES) || setupOf(peer).isPresent();
  }

  public void recover(DurableRecord record) {
    stored.recover(record);
  }

  /**
   * Called after the replay, before anything is written.
   *
   * @throws StoreRefusedException if the store was used with other settings
   */
  public void checkStore() {
    if (own != null) {
      stored.start(own);
    }
  }

  public void start() {
    if (own != null) {
      if (stable) {
        formerLease.start(stored, own.readLease());
      }
      if (own.listsMembers()) {
        ignored.members(configurations.activeConfiguration());
      }
      peers.start();
    }
  }

  /** The state machine has taken the stored state, so it is one that can. */
  public void restored() {
    if (own != null) {
      own.machine().ifPresent(name -> stored.put(NodeSettings.MACHINE, name));
    }
  }

  /** Called every second, and when another era is active. */
  public void check() {
    if (own == null) {
      return;
    }
    if (own.listsMembers()) { // a replica in a host has no file that could be behind
      ignored.quorumAndMode(configurations.activeConfiguration());
      stored.decidedReconfig().ifPresent(decided ->
          ignored.compare(NodeSettings.RECONFIG, own.values().get(NodeSettings.RECONFIG), decided));
    }
    peers.repeat();
    compare();
  }

  /**
   * The founders have compared their settings before a new store is admitted, and no node can lead
   * with a master that its cluster does not use.
   */
  public void endOfTurn() {
    if (own != null && !stored.isRecorded()
        && (stored.wasUsed() ? broadcast.leading() : store.isFirstStore())) {
      record();
    }
  }

  private void record() {
    stored.record(own);
    peers.tellAll();
  }

  public void checkpointed() {
    stored.checkpointed();
  }

  /** Once an era names the source of configurations, the files may differ in it. */
  private RunningSettings message(boolean asks) {
    SortedMap<String, String> values = new TreeMap<>(own.values());
    stored.decidedReconfig().ifPresent(decided -> values.remove(NodeSettings.RECONFIG));
    return new RunningSettings(values, stored.isRecorded(), asks);
  }

  /** A node that is no member yet may only answer, so it compares when a member invites it. */
  public void onAskedBy(NodeId from) {
    if (own != null && !stored.isRecorded()) {
      peers.tell(from);
    }
  }

  public void onFormat(NodeId from, int version) {
    if (own != null) {
      peers.onFormat(from, version);
      founders.ifPresent(first -> first.onNews(from));
      compare();
    }
  }

  /** One of the first members shows the values that all of them must have. */
  public void onComparison(NodeId from, CompareSettings theirs) {
    founders.ifPresentOrElse(
        first -> first.onMessage(from, theirs), () -> store.onMessage(from, theirs));
  }

  public void onMessage(NodeId from, SettingsMessage message) {
    if (own == null) {
      return;
    }
    if (message instanceof CommonHeartbeat heartbeat) {
      election.onCommon(from, heartbeat);
    } else if (message instanceof RunningSettings theirs) {
      peers.onMessage(from, theirs);
      founders.ifPresent(first -> first.onNews(from));
      election.forget(from);
      if (theirs.stored() && !stored.isRecorded()) {
        acceptWordOf(from);
      }
      compare();
    }
  }

  /** This store has not recorded its settings, and that peer's has. */
  private void acceptWordOf(NodeId peer) {
    List<Difference> fixed =
        new ArrayList<>(among(peers.differences(peer), List.of(NodeSettings.RECONFIG)));
    peers.of(peer).flatMap(RegisterKind::in).filter(theirs -> !theirs.fits(own.register()))
        .ifPresent(theirs -> fixed.add(new Difference(
            NodeSettings.REGISTER, own.register().toString(), peer, theirs.toString())));
    if (!fixed.isEmpty()) {
      throw new StoreRefusedException("all members of a cluster need the same values, but "
          + text(fixed) + ": correct the configuration and start again");
    }
    record();
  }

  private void compare() {
    List<Difference> before = differences;
    differences = peers.differences();
    leasesSuspended = !among(differences, NodeSettings.OF_READ_LEASES).isEmpty();
    if (!before.containsAll(differences)) {
      warning().ifPresent(context.log()::warn);
    } else if (differences.isEmpty() && !before.isEmpty()) {
      context.log().info(OVER);
    }
    election.differs((electionsDiffer() || electionIsUnfit()) && withoutCommonElection().isEmpty());
  }

  /** The check of a file does not know what the cluster has become since its first era. */
  private boolean electionIsUnfit() {
    return rules.contradictsElection(configurations.activeConfiguration())
        && takesPartInElections(context.self());
  }

  private boolean electionsDiffer() {
    return takesPartInElections(context.self()) && among(differences, NodeSettings.OF_ELECTION)
        .stream().map(Difference::peer).anyMatch(this::takesPartInElections);
  }

  /** Such a member would go on with its own election, and might choose another leader. */
  private List<NodeId> withoutCommonElection() {
    return peers.ofEarlierRelease().stream().filter(this::takesPartInElections).toList();
  }

  private boolean takesPartInElections(NodeId id) {
    return !configurations.activeConfiguration().isAuxiliary(id);
  }

  /** Whether this message of a peer, or of this node, must be ignored for the sake of leases. */
  public boolean blocks(NodeId from, Message message) {
    return formerLease.keepsOut(from, message) || leasesSuspended
        && (message instanceof RequestReadLease || message instanceof ReadLeaseGranted);
  }

  /** Whether all members have answered this start with their settings. */
  public boolean isComparedWithAll() {
    return own == null || peers.haveAllAnswered();
  }

  /** What that node runs. */
  public Optional<MemberSetup> setupOf(NodeId id) {
    return (own != null && id.equals(context.self())
        ? Optional.<Map<String, String>>of(own.values()) : peers.of(id))
        .map(values -> NodeSettings.setup(values, configurations.activeConfiguration()));
  }

  private Optional<String> warning() {
    if (differences.isEmpty()) {
      return Optional.empty();
    }
    List<NodeId> earlier = withoutCommonElection();
    return Optional.of("the members have different settings: " + text(differences)
        + (!electionsDiffer() ? "" : earlier.isEmpty() ? ". Meanwhile all elect with omega"
            : ". They may find no common leader until " + MemberText.names(earlier)
                + " is upgraded")
        + (leasesSuspended ? ". Meanwhile LEASE reads ask a quorum" : "")
        + (own.listsMembers()
            ? ". Finish or undo the change: restart each member with the same values"
            : ". Unless the group is changing its variant, restart its hosts with the same keys"));
  }

  private Optional<String> notCompared() {
    List<NodeId> earlier = peers.ofEarlierRelease();
    return earlier.isEmpty() ? Optional.empty() : Optional.of("the release of "
        + MemberText.names(earlier) + " does not tell its settings: check that "
        + Slot.ELECTION.key() + " is the same at all members");
  }

  private static List<Difference> among(List<Difference> all, List<String> keys) {
    return all.stream().filter(difference -> keys.contains(difference.key())).toList();
  }

  /** One clause for each key, with the members that have each value. */
  private String text(List<Difference> all) {
    Map<String, Map<String, List<NodeId>>> byKey = new TreeMap<>();
    for (Difference each : all) {
      Map<String, List<NodeId>> values =
          byKey.computeIfAbsent(each.key(), key -> new LinkedHashMap<>());
      values.putIfAbsent(each.own(), List.of(context.self()));
      values.computeIfAbsent(each.theirs(), value -> new ArrayList<>()).add(each.peer());
    }
    List<String> clauses = new ArrayList<>();
    byKey.forEach((key, values) -> clauses.add(key + " is " + values.entrySet().stream()
        .map(value -> shown(value.getKey()) + " at " + MemberText.names(value.getValue()))
        .collect(Collectors.joining(" and "))));
    return String.join("; ", clauses);
  }

  private static String shown(String value) {
    String line = value.replaceAll("\\p{Cc}", "?");
    return line.isEmpty() ? "empty"
        : line.length() > MAX_SHOWN_LENGTH ? line.substring(0, MAX_SHOWN_LENGTH) + "…" : line;
  }
}
