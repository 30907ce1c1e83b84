package io.synod.node.store;

import io.synod.api.message.ElectionMessage;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.StoreCheckMessage;
import io.synod.api.message.StoreCheckMessage.LogState;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Configuration;
import io.synod.api.model.LogPoint;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.node.finding.Finding;
import io.synod.node.finding.MemberText;
import io.synod.node.peers.PeerNetwork;
import io.synod.node.store.CheckResult.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The nodes of other clusters that call this one, and what follows for it. Among several members a
 * stranger is only a member that is down. But a node without a quorum of its own cluster may be the
 * stranger itself, and so may the only member of a cluster ({@link SecondCluster}). These serve
 * nothing, not even stale reads. Nor does a node whose name another process has.
 */
public final class Strangers {
  /** Names come from the network, so their number needs a limit. */
  private static final int MAX = 64;

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final Function<Configuration, QuorumSystem> quorums;
  private final NodeId self;
  private final SecondCluster second;
  private final Namesakes namesakes;
  private final Consumer<StoreEvent> events;
  private final Map<NodeId, Stranger> strangers = new TreeMap<>();
  /** Empty nodes that take themselves for initial members; each is logged once. */
  private final Set<NodeId> uninvited = new TreeSet<>();
  /** It stays until a restart: that the others are down again does not make this node right. */
  private Optional<String> secondCluster = Optional.empty();
  private Optional<String> problem = Optional.empty();
  private boolean hasHeardPeer;

  private record Stranger(String reason, long heardNanos, boolean countsOnThisNode) {}

  Strangers(NodeContext context, ConfigurationSource configurations,
      Function<Configuration, QuorumSystem> quorums, PeerNetwork network,
      Consumer<StoreEvent> events) {
    this.second = new SecondCluster(context, configurations, network);
    this.namesakes = new Namesakes(context.self(), configurations, network);
    this.context = context;
    this.configurations = configurations;
    this.quorums = quorums;
    this.self = context.self();
    this.events = events;
  }

  void start(boolean first) {
    second.start(first);
  }

  /** Whether that member takes another process for this node, and no peer has accepted it. */
  boolean isRefusedBy(NodeId peer) {
    return !hasHeardPeer && namesakes.refusals().containsKey(peer);
  }

  /** A message of that node was of this cluster. */
  void belongs(NodeId node) {
    namesakes.heard(node);
    hasHeardPeer = true;
    if (strangers.remove(node) != null) {
      judge();
    }
  }

  /** A message was not taken. An empty node, or one that has shown no log yet, is no stranger. */
  void refused(NodeId from, ClusterId theirs, ClusterId own, Message message) {
    if (message instanceof StoreCheckMessage.AnnounceStore && active().member(from).isEmpty()
        && uninvited.size() < MAX && uninvited.add(from)) {
      context.log().warn(from + " names itself in synod.members, but is no member of the"
          + " cluster: add it with 'synod members add', or switch it off");
    }
    boolean showsLog = message instanceof LogState state && !state.applied().equals(LogPoint.EMPTY);
    boolean shown = own.contradicts(theirs) || showsLog
        || message instanceof StoreCheckMessage.AnnounceCluster
        || message instanceof ReconfigMessage.ConfigurationActive && strangers.containsKey(from);
    if (!shown || strangers.size() >= MAX && !strangers.containsKey(from)) {
      return;
    }
    String reason = own.contradicts(theirs)
        ? theirs.describeStranger(from.name(), self.name(), own)
        : from + " seems to belong to another cluster with the same name (" + self + " has never"
            + " met its store, and finds no common log)";
    // A node sends these to its members only, and not to one that it is asked to add.
    boolean countsOnThisNode = message instanceof ElectionMessage
        || message instanceof LogState state && !state.answer()
        || strangers.containsKey(from) && strangers.get(from).countsOnThisNode();
    strangers.put(from, new Stranger(reason, context.clock().nanos(), countsOnThisNode));
    if (countsOnThisNode && secondCluster.isEmpty() && second.isShownBy(message)) {
      secondCluster = Optional.of(self + " is a cluster by itself, but is called as a member: "
          + reason + ". Probably " + self + " has lost its disk and bootstrapped a second cluster,"
          + " so it serves nothing. If so, stop it, move its data directory away, and see 'Lost"
          + " disk' in docs/repair.md. If " + self + " has the right data, stop " + from + " and"
          + " restart " + self);
    }
    judge();
  }

  /** Called every second. A member stays a stranger until it comes back with another store. */
  void check() {
    long now = context.clock().nanos();
    strangers.entrySet().removeIf(each -> active().member(each.getKey()).isEmpty()
        && now - each.getValue().heardNanos() > Finding.GRACE_NANOS);
    judge();
  }

  private void judge() {
    Optional<String> now = secondCluster.or(this::outnumbered).or(this::nameTaken);
    if (!now.equals(problem)) {
      problem = now;
      events.accept(new StoreEvent.ConflictChanged());
    }
  }

  /** Peers send to the address of the member, so the one that hears them is no newcomer. */
  private Optional<String> nameTaken() {
    return hasHeardPeer ? Optional.empty() : namesakes.refusals().values().stream().findFirst();
  }

  private Optional<String> outnumbered() {
    List<NodeId> foreign =
        strangers.keySet().stream().filter(id -> active().acceptors().contains(id)).toList();
    if (foreign.isEmpty()) {
      return Optional.empty();
    }
    Set<NodeId> rest = new TreeSet<>(active().acceptors());
    foreign.forEach(rest::remove);
    QuorumSystem system = quorums.apply(active());
    // Where one acceptor is a read quorum, a stranger is one, too.
    return system.isWriteQuorum(rest) || rest.size() > 1 && system.isReadQuorum(rest)
        ? Optional.empty()
        : about(foreign.get(0)).map(why -> self + " has no quorum without "
            + MemberText.names(foreign) + ", and may have the wrong data directory: " + why);
  }

  private Configuration active() {
    return configurations.activeConfiguration();
  }

  /** Why this node serves no requests; empty if strangers are no reason. */
  public Optional<String> problem() {
    return problem;
  }

  /** About strangers that call this node as a member of theirs, or under the name of a member. */
  Optional<String> warning() {
    return strangers.entrySet().stream().filter(each -> secondCluster.isEmpty()
        && each.getValue().countsOnThisNode() && active().member(each.getKey()).isEmpty())
        .findFirst().map(each -> self + " is called as a member: " + each.getValue().reason()
            + ". If " + MemberText.names(active().ids()) + " have lost their disks, they are a"
            + " second cluster: see 'A second cluster' in docs/repair.md. Otherwise stop "
            + each.getKey()).or(() -> problem.isEmpty() ? namesakes.warning() : Optional.empty());
  }

  /** A node that may have founded a second cluster must not lead it. */
  CheckResult result() {
    return secondCluster.isPresent()
        ? new CheckResult.Refused(Reason.SECOND_CLUSTER) : CheckResult.PASSED;
  }

  /** Why the messages of that node are not taken, and what to do; empty if they are. */
  public Optional<String> about(NodeId node) {
    return Optional.ofNullable(strangers.get(node)).map(stranger -> stranger.reason()
        + ". Start the wrong one with its own data directory, or see 'Directory of another"
        + " cluster' in docs/repair.md");
  }
}
