package io.synod.node.peers;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeObserver.LeaderChange;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.peers.liveness.FailureDetector;
import io.synod.reconfig.change.ActiveConfiguration;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Decides which nodes this node sends messages to and accepts messages from. A node that is not a
 * member only answers until a member invites it, and former members only receive answers. Loop
 * thread only.
 */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
public final class ConnectedPeers {
  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final WeakLeaderElection election;
  private final TotalOrderBroadcast broadcast;
  private final ActiveConfiguration eras;
  private final PeerNetwork network;
  private final FailureDetector detector;
  private final Peers.Questions node;
  private Optional<NodeId> lastLeader = Optional.empty();

  ConnectedPeers(NodeContext context, ConfigurationSource configurations,
      WeakLeaderElection election, TotalOrderBroadcast broadcast, ActiveConfiguration eras,
      PeerNetwork network, FailureDetector detector, Peers.Questions node) {
    this.detector = detector;
    this.context = context;
    this.network = network;
    this.node = node;
    this.configurations = configurations;
    this.election = election;
    this.broadcast = broadcast;
    this.eras = eras;
  }

  public Optional<String> incompatibility(NodeId id) {
    return node.whyStranger(id).or(() -> network.incompatibility(id));
  }

  /** This node follows that leader now, perhaps again. */
  public void leads(NodeId leader) {
    if (!lastLeader.equals(Optional.of(leader))) {
      network.leaderChanged(leader, lastLeader.map(this::whyReplaced).orElse(LeaderChange.FIRST));
      lastLeader = Optional.of(leader);
    }
  }

  private LeaderChange whyReplaced(NodeId former) {
    if (active().member(former).filter(member -> member.role().leads()).isEmpty()) {
      return LeaderChange.REMOVED;
    }
    boolean answers = former.equals(context.self()) || detector.isTalking(former);
    return answers ? LeaderChange.REPLACED : LeaderChange.SILENT;
  }

  /** Whether that node may need messages of this one; otherwise none is sent to it. */
  public boolean sendsTo(NodeId id) {
    return (isMember() || becomesMember()) && eras.contacts(id) || detector.hasJustSpoken(id)
        || node.awaits(id);
  }

  /**
   * Its era may be active without its knowledge, and then no former member speaks first. While one
   * does speak, this node waits: the others would refuse it until the era is active.
   */
  private boolean becomesMember() {
    ConfigurationSource known = configurations;
    return known.known(known.latestDecided()).flatMap(era -> era.member(context.self()))
        .isPresent() && active().learners().stream().noneMatch(detector::hears);
  }

  private boolean isMember() {
    return active().member(context.self()).isPresent();
  }

  /** An auxiliary receives no messages while all others answer, and must stay idle then. */
  private boolean isAuxiliary() {
    return active().isAuxiliary(context.self());
  }

  private Configuration active() {
    return configurations.activeConfiguration();
  }

  /** Whether this node knows no leader although it should. Auxiliaries hear no heartbeats. */
  public boolean lacksLeader() {
    return election.leader().isEmpty() && !isAuxiliary();
  }

  /**
   * Called every second. All members that this node knows may have been replaced while it was
   * stopped. If it hears none of them, it must accept messages of other nodes. So must a node that
   * is {@code founding} a cluster or has founded a small one: it may have forgotten members.
   * Members that do not report are told the current members.
   */
  public void check(boolean founding) {
    eras.forgetFormerMembers();
    TreeSet<NodeId> others = new TreeSet<>(active().learners());
    others.remove(context.self());
    TreeSet<NodeId> silent = new TreeSet<>(others);
    silent.removeIf(detector::hears);
    boolean twoFounders = others.size() == 1 && configurations.active().equals(Era.ZERO);
    network.listenToAll(founding || twoFounders || silent.equals(others));
    // An emptied founder serves until it is told. It may be the fixed leader, or hold up phase 1.
    boolean leaderTells = !broadcast.leading() && election.leader()
        .filter(leader -> !leader.equals(context.self()) && !silent.contains(leader)).isPresent();
    // Just after its start, this node has received no reports and has compared no logs.
    if (isMember() && !isAuxiliary() && !leaderTells && detector.hasListened()) {
      // An emptied member that is not in its own list answers questions, but sends no reports.
      others.stream().filter(id -> !detector.isAlive(id)).forEach(eras::remind);
    }
    // Also in phase 1: a restarted auxiliary that has missed the era waits for former acceptors.
    if (election.leader().equals(Optional.of(context.self()))
        && silent.stream().anyMatch(active().acceptors()::contains)) {
      eras.askAuxiliaries(new TreeSet<>());
    } else if (active().mayLead(context.self())) {
      TreeSet<NodeId> recent = new TreeSet<>(active().auxiliaries());
      recent.removeIf(id -> detector.isCheckDue(id) || hasReportedEarlierEra(id));
      eras.askAuxiliaries(recent);
    }
  }

  /** Such a report may be from a store that the active era has replaced. */
  private boolean hasReportedEarlierEra(NodeId id) {
    return broadcast.progressOf(id)
        .filter(report -> report.active().compareTo(configurations.active()) < 0).isPresent();
  }
}
