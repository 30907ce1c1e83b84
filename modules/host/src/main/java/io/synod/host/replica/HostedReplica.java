package io.synod.host.replica;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.effect.Clock;
import io.synod.api.effect.MessageHandler;
import io.synod.api.effect.Timers;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.host.GroupId;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.HostMessage;
import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.StoreCheckMessage.LogState;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.node.Health;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugin;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.host.directory.Copy;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.ResolvedVariant;
import io.synod.node.Activity;
import io.synod.node.Activity.Pace;
import io.synod.node.NodeCore;
import io.synod.node.status.StatusReport;
import io.synod.peers.fitness.MemberFacts;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * One node in a host. The environment creates the layers with {@link #timers} and {@link #register}
 * of this object, passes the node's messages through {@link #address}, and calls {@link #beginTurn}
 * and {@link #endOfTurn} in each turn.
 *
 * <p>This class tells the node to sleep when its {@link Activity} is idle, and wakes it if a
 * message, the directory or the failure of a host is news. Each replica sleeps by itself, because
 * the hosts of its peers vouch for it ({@link PeerReplica}).
 */
public final class HostedReplica implements MessageHandler {
  private final NodeId hostName;
  private final HostLink host;
  private final Clock clock;
  private final PacedTimers timers;
  private final PluginAdapter plugins;
  private final PeerReplicas peers;
  private NodeCore core;
  private NodeContext context;
  private ConfigurationSource eras;
  private WeakLeaderElection election;
  private TotalOrderBroadcast log;
  private Activity activity;
  private Waking waking;
  private GroupKeeper keeper;
  private VariantKeeper variant;
  private InstanceId decided = InstanceId.NONE;
  private long checksBeforeRound;
  private ReplicaReport reported = ReplicaReport.STARTING;
  /** The last one that the election has sent. */
  private Optional<ElectionMessage.Alive> heartbeat = Optional.empty();
  private BiConsumer<NodeId, Message> watcher = (from, message) -> {};

  /** The timers for {@code rounds} may be late, so that the requests of other groups go first. */
  public HostedReplica(NodeId self, HostLink host, Clock clock, Timers timers, Timers rounds) {
    this.peers = new PeerReplicas(self);
    this.hostName = Copy.named(self).orElseThrow().host();
    this.host = host;
    this.clock = clock;
    this.timers = new PacedTimers(
        timers, rounds, clock, this::beginRound, this::endOfRound, () -> activity.wake());
    this.plugins = new PluginAdapter(this.timers);
  }

  /** For the {@code NodeContext}. */
  public Timers timers() {
    return plugins;
  }

  /** For the {@code InHost} of the node. */
  public Activity.Host forNode() {
    return new ForNode();
  }

  /** Sets who sees the messages that really arrive from peers, without those that are replayed. */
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
  public void started(NodeCore node, Plugin electionPlugin, Plugin broadcastPlugin,
      GroupEntry entry, Function<Configuration, ResolvedVariant> running) {
    core = node;
    plugins.serves(electionPlugin, broadcastPlugin);
    context = node.layers().context();
    eras = node.layers().configurations();
    election = node.layers().election();
    log = node.layers().broadcast();
    activity = node.activity().orElseThrow();
    keeper = new GroupKeeper(node, context, eras, log, host, entry);
    variant = new VariantKeeper(node, activity, context, eras, log, host, entry, running);
    decided = log.decided();
    waking = new Waking(activity, this::mayWaitWithRounds);
    waking.start();
    if (!entry.layout().hosts().stream().allMatch(host.liveness()::isConnected)) {
      activity.hurry(); // its first messages may be lost
    }
  }

  /** The node sends a message, now or after a force. Empty if no host can have the receiver. */
  public Optional<HostLink.Outgoing> address(NodeId to, Message message) {
    if (message instanceof ElectionMessage.Alive alive) {
      heartbeat = Optional.of(alive);
    }
    return peers.named(to).map(peer -> {
      Urgency urgency = Urgency.of(message);
      // The last answer of an introduction leaves after the turn in which the replica fell asleep.
      boolean isLast = urgency == Urgency.INTRODUCTION && activity.isAsleep();
      if (urgency != Urgency.ROUTINE && !isLast && peer.isReachable(host.liveness())) {
        waking.on(urgency);
        if (!(message instanceof RegisterMessage.Reply
            || message instanceof BroadcastMessage.Decided)) { // nothing answers these
          peer.givenWork(clock.nanos());
        }
      }
      return new HostLink.Outgoing(peer.copy().host(), peer.copy().number(), message);
    });
  }

  /** Before the first task or timer of a turn. */
  public void beginTurn() {
    if (plugins.isReplayDue(clock.nanos())) {
      reviewPeers();
    }
  }

  private void beginRound() {
    checksBeforeRound = core.report().checks();
    reviewPeers();
  }

  private void reviewPeers() {
    if (timers.isOverloaded()) {
      peers.forEach(PeerReplica::excuse);
    }
    peers.forEach(peer -> peer.checkOverdue(clock.nanos()));
    plugins.replay(peers, host.liveness(), clock.nanos(), core);
  }

  /** Whether it belongs to a start, an election or a change, which waits for all replicas. */
  public static boolean isUrgent(HostMessage.Envelope envelope) {
    Urgency urgency = Urgency.of(envelope.message());
    return urgency == Urgency.INTRODUCTION || urgency == Urgency.UNUSUAL;
  }

  /** A message has arrived from that host, which the transport has authenticated. */
  public void onEnvelope(NodeId from, HostMessage.Envelope envelope) {
    PeerReplica peer = peers.at(from, envelope.from());
    waking.on(peer.heard(envelope.message(), envelope.run()));
    if (envelope.message() instanceof ReconfigMessage.Notice notice && notice.withoutVote()
        && log.leading()) {
      waking.on(Urgency.WORK);
    }
    watcher.accept(peer.id(), envelope.message());
    core.onMessage(peer.id(), envelope.message());
    if (waking.hasNoRounds() && Labeled.contentOf(envelope.message()) instanceof LogState state
        && (activity.isAsleep() || !state.answer())) {
      // It has started, or still has rounds, perhaps because the last report or heartbeat was lost.
      log.reportTo(peer.id());
      heartbeat.filter(own -> activity.isAsleep())
          .ifPresent(own -> context.effects().sendNow(peer.id(), own));
    }
  }

  /** That host says that its replica with this number does not run. */
  public void onMissing(NodeId from, long number) {
    peers.at(from, number).missing();
  }

  /** The directory has another entry for the group. */
  public void assign(GroupEntry entry) {
    keeper.assign(entry);
    variant.assign(entry);
    waking.on(Urgency.UNUSUAL);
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
   * wake: a group with a master rests on, so that a short restart costs it no era, unless the
   * application runs something at its leader.
   */
  public void onLiveness() {
    Liveness hosts = host.liveness();
    Optional<NodeId> leader = election.leader();
    boolean elects = eras.decidedByLog() || core.tenure().isWatched();
    Predicate<PeerReplica> needed = peer ->
        log.leading() ? !activity.hasEnoughPeers() : leader.equals(Optional.of(peer.id()));
    if (activity.hasGivenUp() || hasSuccessor() || core.report().recentWarning().isPresent()) {
      waking.on(Urgency.WORK);
    } else if (peers.any(peer -> peer.isAbsent() ? hosts.answers(peer.copy().host())
        : elects && peer.hasFailed(hosts) && needed.test(peer))) {
      waking.on(Urgency.SEQUEL);
    }
  }

  /** The cluster has that level. A leader proposes it, which wakes the group. */
  public void onLevel(int level) {
    core.replication().onHostsLevel(level);
  }

  /** A message of the node to itself. */
  @Override
  public void onMessage(NodeId from, Message message) {
    core.onMessage(from, message);
  }

  @Override
  public void endOfTurn() {
    if (activity.shouldWake() || waking.isWithoutWork() && activity.hasRequests()) {
      waking.on(Urgency.WORK);
    }
    if (!activity.isAsleep()) {
      tellFailures();
    }
    core.endOfTurn();
    if (!decided.equals(log.decided())) {
      decided = log.decided();
      timers.onDecision();
      waking.on(Urgency.WORK);
    }
    if (waking.isWithoutWork() && isIntroduced() && activity.sleepIfSettled()) {
      peers.forEach(PeerReplica::excuse);
      fellAsleep(Health.GOOD);
    } else if (!activity.isAsleep()
        && (reported.resting() && !waking.hasNoRounds() || reported.state() != state())) {
      reportAwake(core.report().checks());
    }
  }

  private void tellFailures() {
    Liveness hosts = host.liveness();
    peers.forEach(peer -> {
      if (peer.hasFailed(hosts)) {
        waking.on(core.tenure().isWatched() ? Urgency.UNUSUAL : Urgency.INTRODUCTION);
        peer.tellFailure(core);
      }
    });
  }

  /**
   * A new group and a change need their timers. And only acceptors with the layers of Synod show by
   * their heartbeats that they are done.
   */
  private boolean mayWaitWithRounds() {
    GroupEntry group = variant.entry();
    return !group.isMaster() && !group.layout().moving() && group.restarting().isEmpty()
        && !log.decided().equals(InstanceId.NONE) && !plugins.hasForeignLayer()
        && eras.activeConfiguration().members().stream().allMatch(m -> m.role() == Role.ACCEPTOR);
  }

  private boolean isIntroduced() {
    boolean isAlone = eras.activeConfiguration().members().size() == 1; // it sends no heartbeat
    return (isAlone || heartbeat.filter(this::isUnanimous).isPresent()) && core.hasMetAllPeers()
        && !keeper.isMoving() && !hasSuccessor() && core.report().recentWarning().isEmpty();
  }

  /** Whether all members vote, hear each other, and trust the same leader. */
  private boolean isUnanimous(ElectionMessage.Alive own) {
    return own.epochs().size() == eras.activeConfiguration().members().size()
        && !peers.any(peer -> !peer.isVouchedFor(host.liveness()) || !peer.agreesWith(own));
  }

  private boolean hasSuccessor() {
    return log.leading()
        && !LeaderWish.successors(variant.entry(), hostName, host.liveness()).isEmpty();
  }

  private void endOfRound() {
    keeper.check(this::isReachable);
    if (!keeper.isMoving()) {
      core.leadership().follow(
          new LeaderWish(variant.entry(), hostName, host.liveness(), this::isReachable));
    }
    variant.check(state() != ReplicaReport.State.LEADERLESS);
    remindAuxiliaries();
    if (keeper.isMoving() || variant.hasTurn()) {
      waking.on(Urgency.UNUSUAL);
    }
    waking.onRound();
    activity.endOfRound();
    if (activity.isIdle()) {
      fellAsleep(activity.sleep().and(new Health(Optional.empty(), core.report().recentWarning())));
    } else {
      reportAwake(checksBeforeRound);
    }
  }

  private void fellAsleep(Health health) {
    waking.onSleep();
    peers.retain(eras.activeConfiguration().ids()::contains);
    report(true, health, health.isReady() ? Optional.empty()
        : core.report().problemAfter(core.report().checks()));
  }

  /**
   * One that was down during a move knows only members that are gone, and gets no reports. One
   * without a vote answers no work, so only a report on request shows that it can get a vote.
   */
  private void remindAuxiliaries() {
    for (NodeId id : eras.activeConfiguration().auxiliaries()) {
      boolean outdated = isReachable(id) && log.progressOf(id)
          .filter(report -> report.active().compareTo(eras.active()) < 0).isPresent();
      boolean mute = !isReachable(id) && !core.members().votes(id);
      boolean unheard = peers.named(id).filter(
          peer -> (peer.isAbsent() || mute) && host.liveness().answers(peer.copy().host()))
          .isPresent();
      if (outdated || unheard && log.leading()) {
        context.effects().sendNow(
            id, new ReconfigMessage.ConfigurationActive(eras.active(), eras.activeConfiguration()));
      }
    }
  }

  private boolean isReachable(NodeId id) {
    return peers.named(id).filter(peer -> peer.isReachable(host.liveness())).isPresent();
  }

  private ReplicaReport.State state() {
    if (log.leading()) {
      return ReplicaReport.State.LEADING;
    }
    return activity.lacksLeader() ? ReplicaReport.State.LEADERLESS : ReplicaReport.State.FOLLOWING;
  }

  private void reportAwake(long outdatedChecks) {
    Optional<StatusReport.Problem> problem = core.report().problemAfter(outdatedChecks);
    report(false, new Health(problem.map(StatusReport.Problem::text), Optional.of(keeper.obstacle())
        .filter(text -> !text.isEmpty()).or(core.report()::recentWarning)), problem);
  }

  private void report(boolean resting, Health health, Optional<StatusReport.Problem> problem) {
    ReplicaReport now = new ReplicaReport(
        state(), resting, health, problem.filter(StatusReport.Problem::isLocal).isPresent());
    if (!now.equals(reported)) {
      reported = now;
      host.report(now);
    }
  }

  /**
   * Empty unless the node could stop now, and start again for its next request. All peers must have
   * the same log, or be missed in the record, so that somebody calls one that is behind. A group
   * with a master would need that for the start.
   */
  public Optional<Unloaded> asUnloaded(Unloaded.Terms terms) {
    GroupEntry group = variant.entry();
    List<NodeId> missed =
        List.copyOf(group.layout().hosts().stream().filter(host.liveness()::isDown).toList());
    boolean mayStop = reported.resting() && reported.health().equals(Health.GOOD)
        && activity.couldRestart() && (terms.slow() || activity.isWorthRestarting())
        && mayWaitWithRounds() && !group.usesMaster() && group.shape().resolved().isPresent()
        && (missed.isEmpty() ? isIntroduced() : terms.missingHosts() && hasMetAllBut(missed));
    return Optional.of(new Unloaded(group.version(), log.decided(), log.leading(), missed))
        .filter(any -> mayStop);
  }

  private boolean hasMetAllBut(List<NodeId> hosts) {
    return !keeper.isMoving() && !hasSuccessor() && !peers.any(
        peer -> !hosts.contains(peer.copy().host()) && !peer.isVouchedFor(host.liveness()));
  }

  /** The node goes on without its state machine. {@code then} runs after the last call of that. */
  public void closeMachine(Runnable then) {
    core.replication().closeMachine(then);
  }

  /** As {@link NodeCore#beforeDeletion}. */
  public void beforeDeletion(
      Consumer<Optional<byte[]>> then, Consumer<String> failed, Consumer<String> late) {
    core.beforeDeletion(then, failed, late);
  }

  /** Takes the commands and queries of hosts. */
  public ReplicatedStateMachine machine() {
    return core.machine();
  }

  private final class ForNode implements Activity.Host {
    @Override
    public Pace pace() {
      return timers.pace();
    }

    @Override
    public void pace(Pace pace) {
      timers.pace(pace);
    }

    @Override
    public boolean reaches(NodeId peer) {
      return isReachable(peer);
    }

    @Override
    public boolean reachesAll() {
      return !peers.any(peer -> !peer.isReachable(host.liveness()));
    }

    @Override
    public boolean isDown(NodeId peer) {
      return host.hasAwaitedHosts()
          && Copy.named(peer).filter(copy -> host.liveness().isDown(copy.host())).isPresent();
    }

    @Override
    public boolean awaitsAnswer() {
      return timers.awaitsAnswer();
    }

    @Override
    public MemberFacts.Disk diskOf(NodeId member) {
      Liveness hosts = host.liveness();
      return Optional.of(member).filter(any -> !hosts.conditions().isEmpty()).flatMap(Copy::named)
          .map(copy -> hosts.conditionOf(copy.host()).disk()).orElse(MemberFacts.Disk.GOOD);
    }

    @Override
    public boolean vouchesFor(NodeId id) {
      return peers.any(peer -> peer.id().equals(id) && peer.isVouchedFor(host.liveness()));
    }
  }
}
