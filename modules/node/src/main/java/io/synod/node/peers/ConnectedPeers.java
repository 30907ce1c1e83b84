package io.synod.node.peers;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeObserver.LeaderChange;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.reconfig.change.ActiveConfiguration;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Decides which nodes this node sends messages to and accepts messages from. A node that is not a
 * member only answers until a member invites it, and former members only receive answers. Loop
 * thread only.
 */
public final class ConnectedPeers {
  /** Shorter than the interval of reports, so that two nodes do not answer each other forever. */
  private static final long ANSWER_NANOS = Duration.ofMillis(50).toNanos();
  /** Longer than the time between two heartbeats, and shorter than the time-out of elections. */
  private static final long LEADER_NANOS = Duration.ofMillis(150).toNanos();
  private static final long SILENT_NANOS = Duration.ofSeconds(2).toNanos();

  /** An auxiliary process is asked when it has sent no report for this time. */
  private static final long AUXILIARY_NANOS = Duration.ofMinutes(1).toNanos();

  /** It is then asked every second, and counts as failed after this time. */
  private static final long AUXILIARY_ANSWER_NANOS = Duration.ofSeconds(4).toNanos();

  private final NodeContext context;
  private final long startedAt;
  private final ProtocolStack layers;
  private final ActiveConfiguration eras;
  /** The time of each node's last message; in an array, so that a message allocates nothing. */
  private final Map<NodeId, long[]> heardAt = new LinkedHashMap<>();
  private final PeerNetwork network;
  private final Suspicions suspicions;
  private final Peers.Questions node;
  private Optional<NodeId> lastLeader = Optional.empty();

  ConnectedPeers(ProtocolStack layers, ActiveConfiguration eras, PeerNetwork network,
      Suspicions suspicions, Peers.Questions node) {
    this.suspicions = suspicions;
    this.context = layers.context();
    this.network = network;
    this.node = node;
    this.startedAt = context.clock().nanos();
    this.layers = layers;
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
    boolean answers = former.equals(context.self())
        || heardWithin(former, LEADER_NANOS) && !suspicions.isDown(former);
    return answers ? LeaderChange.REPLACED : LeaderChange.SILENT;
  }

  public void heard(NodeId from) {
    heardAt.computeIfAbsent(from, id -> new long[1])[0] = context.clock().nanos();
  }

  /** Whether that node has sent a message in the last seconds. */
  public boolean hears(NodeId id) {
    return heardWithin(id, SILENT_NANOS);
  }

  private boolean heardWithin(NodeId id, long nanos) {
    long[] heard = heardAt.get(id);
    return heard != null && context.clock().nanos() - heard[0] <= nanos;
  }

  /** Whether that node may need messages of this one; otherwise none is sent to it. */
  public boolean sendsTo(NodeId id) {
    return (isMember() || becomesMember()) && eras.contacts(id) || heardWithin(id, ANSWER_NANOS)
        || node.awaits(id);
  }

  /**
   * Its era may be active without its knowledge, and then no former member speaks first. While one
   * does speak, this node waits: the others would refuse it until the era is active.
   */
  private boolean becomesMember() {
    ConfigurationSource known = layers.configurations();
    return known.known(known.latestDecided()).flatMap(era -> era.member(context.self()))
        .isPresent() && active().learners().stream().noneMatch(this::hears);
  }

  private boolean isMember() {
    return active().member(context.self()).isPresent();
  }

  /** An auxiliary receives no messages while all others answer, and must stay idle then. */
  private boolean isAuxiliary() {
    return active().isAuxiliary(context.self());
  }

  private Configuration active() {
    return layers.configurations().activeConfiguration();
  }

  /** Whether this node knows no leader although it should. Auxiliaries hear no heartbeats. */
  public boolean lacksLeader() {
    return layers.election().leader().isEmpty() && !isAuxiliary();
  }

  /**
   * Called every second. All members that this node knows may have been replaced while it was
   * stopped. If it hears none of them, it must accept messages of other nodes. So must a node that
   * is {@code founding} a cluster or has founded a small one: it may have forgotten members.
   * Members that do not answer are told the current members.
   */
  public void check(boolean founding) {
    eras.forgetFormerMembers();
    TreeSet<NodeId> others = new TreeSet<>(active().learners());
    others.remove(context.self());
    TreeSet<NodeId> silent = new TreeSet<>(others);
    silent.removeIf(this::hears);
    boolean twoFounders = others.size() == 1 && layers.configurations().active().equals(Era.ZERO);
    network.listenToAll(founding || twoFounders || silent.equals(others));
    // Just after a start nobody is heard yet, and no log is compared.
    boolean hasListened = context.clock().nanos() - startedAt >= SILENT_NANOS;
    if (hasListened && isMember() && (layers.broadcast().leading() || lacksLeader())) {
      silent.forEach(eras::remind);
    }
    if (layers.broadcast().leading() && silent.stream().anyMatch(active().acceptors()::contains)) {
      eras.askAuxiliaries(new TreeSet<>());
    } else if (active().mayLead(context.self())) {
      TreeSet<NodeId> recent = new TreeSet<>(active().auxiliaries());
      recent.removeIf(id -> silence(id) >= AUXILIARY_NANOS);
      eras.askAuxiliaries(recent);
    }
  }

  /** Whether that auxiliary process has not answered the check of each minute. */
  public boolean hasMissedCheck(NodeId auxiliary) {
    return active().mayLead(context.self())
        && silence(auxiliary) >= AUXILIARY_NANOS + AUXILIARY_ANSWER_NANOS;
  }

  private long silence(NodeId id) {
    return layers.broadcast().sinceLastHeard(id).orElse(context.clock().nanos() - startedAt);
  }
}
