package io.synod.host.replica;

import io.synod.api.effect.Clock;
import io.synod.api.effect.MessageHandler;
import io.synod.api.effect.Timers;
import io.synod.api.host.GroupId;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.HostMessage;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.ResolvedVariant;
import io.synod.node.Activity;
import io.synod.node.NodeCore;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * One node in a host. The environment creates the layers with {@link #timers} and {@link #register}
 * of this object, passes the node's messages through {@link #address}, and calls {@link #beginTurn}
 * and {@link #endOfTurn} in each turn.
 *
 * <p>The node <em>rests</em> when it has had no request and no news for a while: it has no timers
 * then, and so sends nothing. Each replica decides that alone, because its peers do not miss its
 * heartbeats ({@link PeerReplica}). It still handles messages, and wakes if one is news.
 */
public final class HostedReplica implements MessageHandler {
  /** Longer than the pauses of retransmissions, so that whatever is unfinished shows itself. */
  private static final long LINGER_NANOS = Duration.ofMillis(2_500).toNanos();
  /** Longer than all time-outs: what is not settled by then waits for another host. */
  private static final long UNSETTLED_NANOS = Duration.ofSeconds(15).toNanos();
  /** A member that has reported without voting is tried again after half a minute. */
  private static final long RETURN_NANOS = Duration.ofMinutes(1).toNanos();
  private static final long HURRY_NANOS = Duration.ofMillis(500).toNanos();
  /** No part of a node misses a peer sooner, except in a timer. */
  private static final long REPEAT_NANOS = Duration.ofMillis(1_500).toNanos();
  private static final long DEADLINE_NANOS = Duration.ofSeconds(1).toNanos();
  /** In case a reason to wake was lost, a resting node reports its log this often. */
  private static final long REFRESH_NANOS = Duration.ofMinutes(10).toNanos();

  private final HostLink host;
  private final Clock clock;
  private final Timers alarms;
  private final PacedTimers timers;
  private final PeerReplicas peers = new PeerReplicas();
  private NodeCore core;
  private ProtocolStack layers;
  private Activity activity;
  private GroupKeeper keeper;
  private VariantKeeper variant;
  private long workedAt;
  private long hurriedAt;
  private long repeatedAt;
  /** What was decided at the last check. */
  private InstanceId checked = InstanceId.NONE;
  private InstanceId decided = InstanceId.NONE;
  private Timers.Timer alarm = () -> {};
  private ReplicaReport reported = ReplicaReport.STARTING;
  private BiConsumer<NodeId, Message> watcher = (from, message) -> {};

  public HostedReplica(HostLink host, Clock clock, Timers timers) {
    this.host = host;
    this.clock = clock;
    this.alarms = timers;
    this.timers = new PacedTimers(timers, clock, this::repeat, this::check);
  }

  /** For the {@code NodeContext}. */
  public Timers timers() {
    return timers;
  }

  /** Sets who sees the messages that really arrive from peers, without those that are repeated. */
  public void watch(BiConsumer<NodeId, Message> arrivals) {
    watcher = arrivals;
  }

  /** The register of that group at the master. */
  public CompareAndSetRegister register(GroupId group) {
    return new GroupRegister(host, group);
  }

  /** For {@code PeerNetwork}. A host answers for its replicas, if only that they are missing. */
  public boolean willAnswer(NodeId id) {
    return peers.named(id).filter(peer -> !peer.isMissing()
        && host.liveness().answers(peer.copy().host())).isPresent();
  }

  /**
   * Called once, when the node has started.
   *
   * @param running what the node runs in an era with that configuration
   */
  public void started(
      NodeCore node, GroupEntry entry, Function<Configuration, ResolvedVariant> running) {
    core = node;
    node.runsInHost();
    layers = node.layers();
    activity = node.activity();
    keeper = new GroupKeeper(node, layers, host, entry);
    variant = new VariantKeeper(node, layers, host, entry, running);
    hurry();
  }

  /** The node sends a message, now or after a force. Empty if no host can have the receiver. */
  public Optional<HostLink.Outgoing> address(NodeId to, Message message) {
    return peers.named(to).map(peer -> {
      Urgency urgency = Urgency.of(message);
      if (urgency != Urgency.ROUTINE && peer.isReachable(host.liveness())) {
        note(urgency);
        if (!(message instanceof RegisterMessage.Reply
            || message instanceof BroadcastMessage.Decided)) { // nothing answers these
          peer.givenWork(workedAt);
        }
      }
      return new HostLink.Outgoing(peer.copy().host(), peer.copy().number(), message);
    });
  }

  /** Before the first task or timer of a turn. */
  public void beginTurn() {
    if (core != null && clock.nanos() - repeatedAt >= REPEAT_NANOS) {
      repeat();
    }
  }

  private void repeat() {
    Liveness hosts = host.liveness();
    repeatedAt = clock.nanos();
    if (timers.isOverloaded()) {
      peers.forEach(PeerReplica::excuse);
    }
    peers.forEach(peer -> peer.repeat(hosts, repeatedAt, core));
  }

  /** A message has arrived from that host, which the transport has authenticated. */
  public void onEnvelope(NodeId from, HostMessage.Envelope envelope) {
    PeerReplica peer = peers.at(from, envelope.from());
    note(peer.heard(envelope.message(), envelope.run()));
    if (envelope.message() instanceof ReconfigMessage.Notice notice && notice.withoutVote()
        && layers.broadcast().leading()) {
      work();
    }
    watcher.accept(peer.id(), envelope.message());
    core.onMessage(peer.id(), envelope.message());
  }

  /** That host says that its replica with this number does not run. */
  public void onMissing(NodeId from, long number) {
    peers.at(from, number).missing();
  }

  /** The directory has another entry for the group. */
  public void assign(GroupEntry entry) {
    keeper.assign(entry);
    variant.assign(entry);
    hurry();
  }

  /** The variant of its group, as the directory names it now. */
  public String variant() {
    return variant.entry().shape().label();
  }

  /** If it leads, it tells the master what its group runs. */
  public void resolveVariant() {
    variant.resolve();
  }

  /**
   * Hosts have failed or returned. Without a request, only few of these events are a reason to
   * wake: a group with a master rests on, so that a short restart costs it no era.
   */
  public void onLiveness() {
    Liveness hosts = host.liveness();
    Optional<NodeId> leader = layers.election().leader();
    boolean elects = layers.configurations().decidedByLog();
    if (!reported.works() || keeper.successor().isPresent() || peers.any(
        peer -> peer.isAbsent() ? hosts.answers(peer.copy().host())
            : elects && peer.hasFailed(hosts) && leader.equals(Optional.of(peer.id())))) {
      work();
    }
  }

  /** A message of the node to itself. */
  @Override
  public void onMessage(NodeId from, Message message) {
    core.onMessage(from, message);
  }

  @Override
  public void endOfTurn() {
    if (isResting() && activity.hasRequests()) {
      work();
    }
    if (!isResting()) {
      tellFailures();
    }
    core.endOfTurn();
    if (!decided.equals(layers.broadcast().decided())) {
      decided = layers.broadcast().decided();
      timers.onDecision();
      work();
    }
    if (!isResting() && (reported.resting() || reported.state() != state())) {
      report(false, "");
    }
  }

  private void tellFailures() {
    Liveness hosts = host.liveness();
    peers.forEach(peer -> {
      if (peer.hasFailed(hosts)) {
        hurry();
        peer.tellFailure(core);
      }
    });
  }

  private boolean isResting() {
    return timers.pace() == PacedTimers.Pace.RESTING;
  }

  private void note(Urgency urgency) {
    if (urgency == Urgency.WORK) {
      work();
    } else if (urgency == Urgency.UNUSUAL) {
      hurry();
    }
  }

  private void work() {
    workedAt = clock.nanos();
    if (isResting()) {
      alarm.cancel();
      timers.pace(PacedTimers.Pace.STEADY);
    }
  }

  private void hurry() {
    work();
    hurriedAt = workedAt;
    timers.pace(PacedTimers.Pace.QUICK);
  }

  /** Whether only a timer can help the node on. */
  private boolean needsTimers() {
    boolean stalled =
        checked.equals(decided) && (activity.hasRequests() || layers.consensus().inFlight() > 0);
    checked = decided;
    return state() == ReplicaReport.State.LEADERLESS || keeper.isMoving() || variant.hasTurn()
        || stalled && peers.any(peer -> !peer.isReachable(host.liveness()))
        || activity.owesVote(this::isReachable)
        || activity.untilDeadline().orElse(Long.MAX_VALUE) < DEADLINE_NANOS;
  }

  /** After each run of the node's periodic tasks. */
  private void check() {
    keeper.check(this::isReachable);
    variant.check(state() != ReplicaReport.State.LEADERLESS);
    remindAuxiliaries();
    if (!reported.equals(new ReplicaReport(reported.state(), false, keeper.obstacle()))
        && !reported.resting()) {
      report(false, keeper.obstacle());
    }
    if (activity.hasRequests() || keeper.isMoving() || variant.hasTurn()) {
      work();
    }
    timers.pace(needsTimers() || clock.nanos() - hurriedAt < HURRY_NANOS
        ? PacedTimers.Pace.QUICK : PacedTimers.Pace.STEADY);
    long idle = clock.nanos() - workedAt;
    if (idle >= LINGER_NANOS) {
      Optional<String> problem = activity.unsettled(this::isReachable);
      if (problem.isEmpty() || idle >= (activity.owesVote(this::isReachable)
          ? RETURN_NANOS : UNSETTLED_NANOS)) {
        rest(problem.orElse(""));
      }
    }
  }

  /** One that was down during a move knows only members that are gone, and gets no reports. */
  private void remindAuxiliaries() {
    ConfigurationSource eras = layers.configurations();
    for (NodeId id : eras.activeConfiguration().auxiliaries()) {
      if (layers.broadcast().leading() && peers.named(id).filter(
          peer -> peer.isAbsent() && host.liveness().answers(peer.copy().host())).isPresent()) {
        layers.context().effects().sendNow(
            id, new ReconfigMessage.ConfigurationActive(eras.active(), eras.activeConfiguration()));
      }
    }
  }

  private boolean isReachable(NodeId id) {
    return peers.named(id).filter(peer -> peer.isReachable(host.liveness())).isPresent();
  }

  private void rest(String problem) {
    peers.retain(layers.configurations().activeConfiguration().ids()::contains);
    timers.pace(PacedTimers.Pace.RESTING);
    report(true, problem);
    setAlarm();
  }

  /** Followers set it too, because the leader may fail while they rest. */
  private void setAlarm() {
    long refresh = REFRESH_NANOS + layers.context().random().nextLong(REFRESH_NANOS / 4);
    long deadline = reported.problem().isEmpty()
        ? activity.untilDeadline().orElse(Long.MAX_VALUE) : refresh;
    alarm = deadline <= refresh
        ? alarms.after(deadline, this::hurry) : alarms.after(refresh, this::refresh);
  }

  private void refresh() {
    layers.broadcast().report();
    setAlarm();
  }

  private ReplicaReport.State state() {
    if (layers.broadcast().leading()) {
      return ReplicaReport.State.LEADING;
    }
    NodeId self = layers.context().self();
    return layers.election().leader().filter(leader -> !leader.equals(self)).isPresent()
        || layers.configurations().activeConfiguration().isAuxiliary(self)
        ? ReplicaReport.State.FOLLOWING : ReplicaReport.State.LEADERLESS;
  }

  private void report(boolean resting, String problem) {
    reported = new ReplicaReport(state(), resting, problem);
    host.report(reported);
  }

  /** As {@link NodeCore#beforeDeletion}. */
  public Optional<byte[]> beforeDeletion() {
    return core.beforeDeletion();
  }

  /** Takes the commands and queries of hosts. */
  public ReplicatedStateMachine machine() {
    return core.machine();
  }
}
