package io.synod.node.store;

import io.synod.api.message.Message;
import io.synod.api.message.StoreCheckMessage;
import io.synod.api.message.StoreCheckMessage.LogDiffers;
import io.synod.api.message.StoreCheckMessage.LogState;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.StoreStart;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.node.store.CheckResult.Reason;
import io.synod.node.store.StoreEvent.LogDiverged;
import io.synod.node.store.StoreEvent.ResultChanged;
import io.synod.peers.timing.Schedule;
import io.synod.replication.log.LogDigests;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Compares the decided logs of the replicas. They differ only after data was lost and no node that
 * knew this could be reached, for example when an old copy of a store was restored. Replicas
 * regularly send each other digests of their logs, and the one with the longer log compares. A
 * replica whose log differs from the log of a quorum stops; if no quorum has the same log, the
 * differing replicas wait. A replica that could wait only in vain also accepts a quorum of a later
 * era, which it cannot take from a differing peer. A peer that is too far behind gets one of the
 * {@link Landmarks}, and compares itself.
 */
final class LogComparison {
  /** After this time without a message, a peer may have continued with other nodes. */
  private static final long VALID_NANOS = 5 * Schedule.COMPARE_LOGS.nanos();

  private final ConfigurationSource configurations;
  private final NodeContext context;
  private final LogDigests log;
  private final Landmarks landmarks;
  private final StartHistory starts;
  private final PeerStores stores;
  private final Predicate<NodeId> wouldMislead;
  private final Consumer<StoreEvent> events;
  private final Map<NodeId, Peer> peers = new TreeMap<>();
  private final Set<NodeId> differing = new TreeSet<>();
  /** Messages of nodes whose logs are not known well enough yet. */
  private final Map<NodeId, Postponed> postponed = new TreeMap<>();
  private ReplicaQuorums ownEra = new ReplicaQuorums(List.of(), Optional.empty());
  private boolean running;
  private boolean waits;

  /**
   * The replicas of one era, and which sets of them decide between two logs.
   *
   * @param quorums empty with passive acceptors, which have no log; then a majority decides
   */
  private record ReplicaQuorums(List<NodeId> replicas, Optional<QuorumSystem> quorums) {
    static ReplicaQuorums of(Configuration era, QuorumSystem quorums) {
      return new ReplicaQuorums(
          era.learners(), Optional.of(quorums).filter(any -> era.passive().isEmpty()));
    }

    /** Two sets without a common member cannot both be quorums here. */
    boolean isQuorum(Set<NodeId> those) {
      return quorums.map(system -> QuorumSystem.hasBothQuorums(system, those))
          .orElseGet(() -> 2 * replicas.stream().filter(those::contains).count() > replicas.size());
    }
  }

  /** The last information about a peer. */
  private static final class Peer {
    private Incarnation store;
    private StoreStart start;
    /** The start in which its log has differed; the next one may have another directory. */
    private StoreStart differedIn;
    private long heardNanos;
    /** The end of the peer's log, which could not be compared yet because this log is shorter. */
    private LogPoint ahead;
    /** The logs are equal up to this instance. */
    private InstanceId sameUpTo = InstanceId.NONE;
    /**
     * The instance where its log was found to differ, and the nodes that have the same log as the
     * peer there.
     */
    private InstanceId differsAt;
    private Set<NodeId> side = new TreeSet<>();
    /** The peer's active era, if its log differs and that era is later than this node's. */
    private Optional<ReplicaQuorums> laterEra = Optional.empty();
  }

  LogComparison(NodeContext context, ConfigurationSource configurations, LogDigests log,
      Landmarks landmarks, StartHistory starts, PeerStores stores, Predicate<NodeId> wouldMislead,
      Consumer<StoreEvent> events) {
    this.configurations = configurations;
    this.context = context;
    this.log = log;
    this.landmarks = landmarks;
    this.starts = starts;
    this.stores = stores;
    this.wouldMislead = wouldMislead;
    this.events = events;
  }

  /** Starts to compare. */
  void start() {
    running = true;
    tick();
    Schedule.COMPARE_LOGS.repeat(context.timers(), this::tick);
  }

  /** The members have changed. */
  void members(Configuration configuration, QuorumSystem itsQuorums) {
    ownEra = ReplicaQuorums.of(configuration, itsQuorums);
    peers.values().forEach(peer -> peer.laterEra = Optional.empty());
  }

  /** A peer whose log {@link #differs} has these members, in a later era than this node's. */
  void laterEra(NodeId peer, Configuration configuration, QuorumSystem itsQuorums) {
    peers.get(peer).laterEra = Optional.of(ReplicaQuorums.of(configuration, itsQuorums));
  }

  private void tick() {
    // An auxiliary sends nothing until it is asked.
    if (ownEra.replicas().contains(context.self())) {
      for (NodeId id : configurations.learners()) {
        if (!id.equals(context.self())) {
          tell(id, log.last(), false);
        }
      }
    }
    peers.forEach((id, peer) -> {
      if (peer.ahead != null && log.knows(peer.ahead.instance())) {
        compare(id, peer, peer.ahead);
      }
    });
    for (NodeId id : differing) {
      Peer peer = peers.get(id);
      digestAt(peer.differsAt).ifPresent(own ->
          context.effects().sendNow(id, new LogDiffers(own, List.copyOf(side(peer.differsAt)))));
    }
    if (!differing.isEmpty()) {
      judge();
    }
  }

  /** The applied log that the message reports is on disk before it is sent. */
  private void tell(NodeId to, LogPoint point, boolean answer) {
    if (!wouldMislead.test(to)) {
      context.effects().sendAfterSync(
          to, new LogState(context.incarnation(), starts.last(), point, answer));
    }
  }

  /**
   * Answers a node that may be of another cluster. If its log is shorter, it gets the digest at the
   * end of that log, because it could compare no later one.
   */
  void showDigest(NodeId to, LogState theirs) {
    InstanceId end = theirs.applied().instance();
    InstanceId last = log.last().instance();
    tell(to, landmarks.upTo(end.before(last) ? end : last)
        .filter(point -> !point.equals(LogPoint.EMPTY)).orElse(log.last()), false);
  }

  /** Asks that node for the state of its log. */
  void ask(NodeId peer) {
    tell(peer, log.last(), true);
  }

  /** An answer may be lost. */
  void askIfUnheard(NodeId peer) {
    if (!heard(peer) && !reportsRegularly(peer)) {
      ask(peer);
    }
  }

  /** Only two replicas report to each other without being asked. */
  boolean reportsRegularly(NodeId peer) {
    return ownEra.replicas().contains(peer) && ownEra.replicas().contains(context.self());
  }

  /**
   * Keeps a message until its sender has reported the state of its log. If the sender had to repeat
   * the message instead, a node with a bad connection might never get an answer.
   */
  void postpone(NodeId peer, Message message) {
    postponed.computeIfAbsent(peer, id -> new Postponed()).add(message);
    ask(peer);
  }

  /**
   * The postponed messages of that node, to be handled now, if it has reported the state of its
   * log.
   */
  List<Message> released(NodeId peer) {
    Postponed kept = isCurrent(peer) ? postponed.remove(peer) : null;
    return kept == null ? List.of() : kept.inOrder();
  }

  boolean hasPostponed(NodeId peer) {
    return postponed.containsKey(peer);
  }

  /** This node must not take part while logs differ, and no quorum has the same one. */
  CheckResult result() {
    return waits ? new CheckResult.Waiting(Reason.LOGS_DIFFER, new TreeSet<>(differing))
        : CheckResult.PASSED;
  }

  /** Whether the log of that node differs from this one. */
  boolean differs(NodeId peer) {
    return !differing.isEmpty() && differing.contains(peer);
  }

  /** Whether that node has reported the state of its log since this node started. */
  boolean heard(NodeId peer) {
    return peers.containsKey(peer);
  }

  /** Whether that report is recent. An empty log needs no comparison. */
  boolean isCurrent(NodeId peer) {
    if (!running || log.last().equals(LogPoint.EMPTY)) {
      return true;
    }
    return heard(peer) && isCurrent(peers.get(peer));
  }

  private boolean isCurrent(Peer peer) {
    return context.clock().nanos() - peer.heardNanos <= VALID_NANOS;
  }

  void onMessage(NodeId from, StoreCheckMessage.LogComparisonMessage message) {
    if (message instanceof LogState state) {
      onState(from, state);
    } else if (message instanceof LogDiffers differs && heard(from)) {
      onDiffers(from, differs);
    }
  }

  private void onState(NodeId from, LogState state) {
    if (state.answer() && contradicts(state.applied())) {
      showDigest(from, state); // the peer must know it before it handles what it has postponed
    } else if (state.answer()) {
      tell(from, log.last(), false);
    }
    stores.applied(from, state);
    Peer peer = peers.computeIfAbsent(from, id -> new Peer());
    if (!state.store().equals(peer.store)) {
      peer.store = state.store();
      same(from, peer, InstanceId.NONE);
    }
    peer.start = state.start();
    peer.heardNanos = context.clock().nanos();
    peer.ahead = null;
    if (log.knows(state.applied().instance())) {
      compare(from, peer, state.applied());
    } else if (log.last().instance().before(state.applied().instance())) {
      peer.ahead = state.applied();
    } else {
      landmarks.upTo(state.applied().instance()).ifPresent(landmark -> {
        if (landmark.instance().before(state.applied().instance())) {
          // Ahead of the decisions that the peer asks for. It has long been on disk.
          context.effects()
              .sendNow(from, new LogState(context.incarnation(), starts.last(), landmark, false));
        } else {
          compare(from, peer, state.applied());
        }
      });
    }
  }

  private void compare(NodeId id, Peer peer, LogPoint point) {
    peer.ahead = null;
    if (contradicts(point)) {
      differs(id, peer, point.instance());
    } else if (!differing.contains(id) || !point.instance().before(peer.differsAt)
        || !peer.start.equals(peer.differedIn)) { // an equal beginning ends no later difference
      same(id, peer, point.instance());
    }
  }

  /** This node's digest at exactly that instance, if it still has one. */
  private Optional<LogPoint> digestAt(InstanceId instance) {
    return landmarks.upTo(instance).filter(own -> own.instance().equals(instance));
  }

  private boolean contradicts(LogPoint theirs) {
    return digestAt(theirs.instance())
        .filter(own -> !LogDigests.match(own.digest(), theirs.digest())).isPresent();
  }

  private void same(NodeId id, Peer peer, InstanceId upTo) {
    peer.sameUpTo = upTo;
    peer.side = new TreeSet<>();
    peer.laterEra = Optional.empty();
    if (differing.remove(id)) {
      judge();
    }
  }

  private void differs(NodeId id, Peer peer, InstanceId at) {
    peer.differsAt = at;
    peer.differedIn = peer.start;
    if (differing.add(id)) {
      context.log().warn("the log of " + id + " differs from the one of this node at or before"
          + " instance " + at + ": one of them has lost data, for example because its data"
          + " directory was rolled back; they exchange nothing until it is known which log a quorum"
          + " has");
    }
    judge();
  }

  private void onDiffers(NodeId from, LogDiffers message) {
    Peer peer = peers.get(from);
    if (contradicts(message.at())) {
      peer.side = new TreeSet<>(message.alike());
      differs(from, peer, message.at().instance());
    }
  }

  /** This node and all reachable nodes that have the same log up to that instance. */
  Set<NodeId> side(InstanceId at) {
    Set<NodeId> side = new TreeSet<>();
    side.add(context.self());
    peers.forEach((id, peer) -> {
      if (!differing.contains(id) && !peer.sameUpTo.before(at) && isCurrent(peer)) {
        side.add(id);
      }
    });
    return side;
  }

  private void judge() {
    boolean now = false;
    for (NodeId id : differing) {
      Peer peer = peers.get(id);
      Set<NodeId> theirs = confirmed(peer.side);
      if (ownEra.isQuorum(theirs)
          || peer.laterEra.filter(later -> later.isQuorum(theirs)).isPresent() && waitsInVain()) {
        events.accept(new LogDiverged(id, peer.differsAt));
        return;
      }
      now |= !ownEra.isQuorum(side(peer.differsAt));
    }
    if (now != waits) {
      waits = now;
      events.accept(new ResultChanged());
    }
  }

  /**
   * The members of {@code side} that have reported the same themselves: one message must not stop a
   * node.
   */
  private Set<NodeId> confirmed(Set<NodeId> side) {
    Set<NodeId> confirmed = new TreeSet<>(side);
    confirmed.retainAll(differing);
    return confirmed;
  }

  /** Whether this log would lack a quorum even if all silent replicas returned with it. */
  private boolean waitsInVain() {
    Set<NodeId> possible = new TreeSet<>(ownEra.replicas());
    possible.removeAll(differing);
    return !ownEra.isQuorum(possible);
  }
}
