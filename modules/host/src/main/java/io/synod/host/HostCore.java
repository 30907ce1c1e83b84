package io.synod.host;

import io.synod.api.host.Overview;
import io.synod.api.message.HostMessage;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.host.directory.Changes;
import io.synod.host.directory.Directory;
import io.synod.host.directory.Entries;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Order;
import io.synod.host.replica.Condition;
import io.synod.host.replica.HostLink;
import io.synod.host.replica.HostedReplica;
import io.synod.host.replica.LeaderWish;
import io.synod.host.replica.Liveness;
import io.synod.host.replica.ReplicaReport;
import io.synod.node.store.StoreRefusedException;
import io.synod.peers.timing.Schedule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * One host: a list of its parts, and of where each message goes. The runtime or the simulator calls
 * it, always on the loop of the host. That loop runs no code of the user, so heartbeats never wait
 * for a state machine. An exception of any method stops the host.
 */
public final class HostCore {
  private final HostContext context;
  private final HostRecords records;
  private final DiskWatch disk;
  private final HostPeers peers;
  private final Bootstrap bootstrap;
  private final HostNames names;
  private final Calls calls;
  private final Registration registration;
  private final ClusterLevel level;
  private final ReplicaTable replicas;
  private final CallService service;
  private final DirectoryFollower follower;
  private final GroupJudge judge;
  private final Readiness readiness;
  private final SelfCheck selfCheck;
  private final Placement placement;
  private final Administration administration;
  /** Of the directory in the replica of the master that is here. */
  private long masterVersion;
  private Optional<String> shortage = Optional.empty();

  /** Connects the parts; nothing else happens before {@link #recover} and {@link #start}. */
  public HostCore(HostContext context) {
    this(context, UnaryOperator.identity());
  }

  /** {@code master} may wrap the state machine of the master, to watch it. */
  public HostCore(HostContext context, UnaryOperator<StateMachine> master) {
    this.context = context;
    records = new HostRecords(context);
    disk = new DiskWatch(context, records);
    peers = new HostPeers(context, records.entries(), this::send);
    bootstrap = new Bootstrap(context, records, peers);
    names = new HostNames(context, records.entries());
    calls = new Calls(context, peers, records.entries(), this::send);
    registration = new Registration(
        context, records, calls, this::onRegistered, this::placementServiceFailure);
    level = new ClusterLevel(context, records.entries(), calls, registration);
    replicas = new ReplicaTable(context, records, new Replicas(), this::mayStart, this::mayWork,
        () -> master.apply(new Directory(this::onMasterVersion)));
    service = new CallService(
        context, records.entries(), replicas, calls, this::send, () -> shortage);
    follower = new DirectoryFollower(records, peers, calls, this::onChanges);
    judge = new GroupJudge(context.environment()::rules);
    readiness = new Readiness(context.self(), context.clock(), records.entries(), replicas);
    selfCheck = new SelfCheck(context, records.entries(), replicas, judge);
    placement = new Placement(context, peers, records.entries(), calls);
    administration = new Administration(
        context, records.entries(), calls, registration, placement::absences, peers, judge, level);
    peers.onChange(this::onLiveness);
  }

  /** Reads the host's own records; may block. */
  public void recover() throws StorageException {
    records.replay();
    Optional<String> refusal = records.oldCopy().or(registration::removal);
    if (refusal.isPresent()) {
      throw new StorageException(refusal.get());
    }
  }

  /** Takes part. The network must be ready. */
  public void start() {
    Entries entries = records.entries();
    GroupEntry master = GroupEntry.master(List.copyOf(context.founders().keySet()));
    replicas.start();
    context.environment().defined(entries.constants());
    entries.all().groups().forEach(context.environment()::changed);
    if (entries.last(master.id().name()).isEmpty()) {
      Changes founding = new Changes(0, 0, List.of(), List.of(master));
      records.merge(founding, () -> onChanges(founding));
    }
    peers.directoryChanged();
    level.start(records.mark().number() == 0);
    names.start();
    registration.start();
    tick();
  }

  private Optional<String> placementServiceFailure() {
    return replicas.placementServiceFailure();
  }

  private boolean mayStart(GroupEntry group) {
    return bootstrap.allows(group) && (!group.usesMaster() || registration.isConfirmed());
  }

  private boolean mayWork(GroupEntry group) {
    return judge.mayWork(group, copy -> peers.liveness().isConnected(copy.host()));
  }

  private void stopReplicas() {
    replicas.all().forEach(replica -> replica.running().ifPresent(HostContext.Running::stop));
  }

  private void tick() {
    long interval = context.settings().nanos(HostSettings.TIMEOUT) / HostPeers.BEATS_PER_TIMEOUT;
    Schedule.WATCH_HOST.next(context.timers(), interval, this::tick);
    disk.tick(interval);
    checkSpace();
    announceCondition();
    announceMaster();
    peers.tick();
    bootstrap.tellStoredAddresses(this::send);
    names.check(peers.liveness(), registration.isConfirmed());
    calls.check();
    follower.tick();
    replicas.tick(interval);
    replicas.resolveVariants();
    placement.check();
    level.check();
    administration.check();
  }

  /** Replicas that have gone to sleep without space would not notice that there is some again. */
  private void checkSpace() {
    Optional<String> now = context.environment().shortage();
    if (!now.equals(shortage)) {
      shortage = now;
      replicas.onLiveness();
    }
    if (now.isEmpty()) {
      replicas.onSpace();
    }
  }

  private void announceCondition() {
    Optional<String> full = shortage.or(context.environment()::shortageOfPort);
    Condition.Extent extent = full.isPresent() ? Condition.Extent.FULL
        : disk.warning().isPresent() ? Condition.Extent.SLOW
        : context.environment().isDamaged() ? Condition.Extent.DAMAGED : Condition.Extent.LISTED;
    Health own = new Health(ownProblems().stream().findFirst().or(() -> full),
        context.environment().lostFiles().or(disk::warning)
            .or(context.environment().room()::warning).or(context.environment()::lackOfMemory));
    peers.condition(selfCheck.condition(own, extent, peers.liveness()));
  }

  /** A message of the host that the transport has authenticated. */
  public void onMessage(NodeId from, Message message) {
    Optional<Bulletin> bulletin = Bulletin.in(message);
    if (disk.hangs() || message instanceof HostMessage.Heartbeat b && !names.admits(from, b)) {
      return;
    } else if (bulletin.isPresent()) {
      peers.onBulletin(from, bulletin.get());
    } else if (message instanceof HostMessage.Heartbeat m) {
      peers.onHeartbeat(from, m);
      if (bootstrap.findsConflict(from, m)) {
        stopReplicas();
      }
      follower.check();
    } else if (peers.heard(from, message)) {
      route(from, message);
    } else {
      bootstrap.onStranger(from, message);
    }
  }

  /** The transport says that the process of that host has ended. */
  public void onDown(NodeId host) {
    peers.onDown(host);
  }

  private void route(NodeId from, Message message) {
    if (message instanceof HostMessage.Envelope m) {
      deliver(from, m);
    } else if (message instanceof HostMessage.Missing m) {
      replicas.numbered(m.to()).flatMap(LocalReplica::running)
          .ifPresent(loop -> loop.offer(replica -> replica.onMissing(from, m.replica()), 0));
    } else if (message instanceof HostMessage.Call m) {
      service.onCall(from, m);
    } else if (message instanceof HostMessage.Answer m) {
      calls.onAnswer(from, m);
    }
  }

  private void deliver(NodeId from, HostMessage.Envelope envelope) {
    LocalReplica receiver = replicas.numbered(envelope.to()).orElse(null);
    if (receiver != null && receiver.group().id().generation() == envelope.group()) {
      if (receiver.unloaded().filter(rest -> rest.ignores(envelope.message())).isPresent()) {
        return;
      } else if (receiver.isStartable() && !HostedReplica.isUrgent(envelope)
          && replicas.postpones(receiver)) {
        return; // its sender repeats it
      }
      Optional<HostContext.Running> loop = replicas.need(receiver);
      if (loop.isPresent() && !loop.get().isStuck()) {
        loop.get().offer(replica -> replica.onEnvelope(from, envelope), envelope.payloadBytes());
        return;
      }
    }
    send(from, new HostMessage.Missing(envelope.to(), envelope.from()));
  }

  private void send(NodeId host, HostMessage message) {
    if (host.equals(context.self())) {
      context.environment().post(() -> route(host, message));
    } else if (!disk.hangs()) {
      context.environment().send(host, message);
    }
  }

  private void onChanges(Changes changes) {
    registration.removal().ifPresent(why -> {
      throw new HostStoppedException(why, null);
    });
    context.environment().defined(records.entries().constants());
    for (GroupEntry changed : changes.groups()) {
      GroupEntry group = records.entries().last(changed.id().name()).orElseThrow();
      replicas.changed(group);
      context.environment().changed(group);
      judgeReach(group.isMaster() ? records.entries().groups() : List.of(group));
    }
    replicas.followLevel();
    replicas.startMore();
    peers.directoryChanged();
    context.environment().changed(peers.infos());
    level.check();
    administration.check();
  }

  private void onLiveness(Liveness before) {
    Liveness now = peers.liveness();
    if (!now.hosts().equals(before.hosts())) {
      replicas.onLiveness();
      calls.check();
      judgeReach(records.entries().groups());
    } else {
      replicas.tellLeaders(group -> !LeaderWish.successors(group, context.self(), before)
          .containsAll(LeaderWish.successors(group, context.self(), now)));
    }
    context.environment().changed(peers.infos());
  }

  /** The rule of the overview, without the time that reports need. */
  private void judgeReach(Collection<GroupEntry> groups) {
    groups.forEach(group -> context.environment().reachesQuorum(group.id().name(),
        judge.serves(group, records.entries(), copy -> !peers.liveness().isDown(copy.host()))));
  }

  private void onRegistered() {
    replicas.startMore();
    level.check();
    administration.check();
  }

  /** On the loop of the master's replica. */
  private void onMasterVersion(long version) {
    context.environment().post(() -> {
      masterVersion = Math.max(masterVersion, version);
      announceMaster();
      follower.check();
    });
  }

  private void announceMaster() {
    Optional<ReplicaReport.State> state = service.master()
        .map(replica -> replica.lastReport().state())
        .filter(its -> its != ReplicaReport.State.STOPPED);
    masterVersion = replicas.of(GroupEntry.MASTER.name()).isEmpty() ? 0 : masterVersion;
    peers.master(state.isPresent() ? masterVersion : HostPeers.NO_MASTER,
        state.equals(Optional.of(ReplicaReport.State.LEADING)));
  }

  /** Creates, moves and deletes groups, and drains hosts. */
  public Administration administration() {
    return administration;
  }

  /**
   * Gives these bytes to the environment of another host, if its release can take them. A host that
   * this copy of the directory lacks can: it is known only because it has relayed a call to here.
   */
  public void relay(NodeId host, byte[] call, Consumer<HostMessage.Answer> then) {
    if (records.entries().host(host).map(known -> known.profile().relays()).orElse(true)) {
      calls.host(host, HostMessage.Call.Kind.RELAY, call, then);
    } else {
      then.accept(Calls.answer(0, HostMessage.Answer.Status.REFUSED, "that host has not started"
          + " with this release: upgrade it, or ask it directly with --group"));
    }
  }

  /** Starts the replica with that number if it is unloaded; soon, if the host is busy. */
  public void load(long number) {
    replicas.numbered(number).ifPresent(replicas::needSoon);
  }

  /** Starts the replica of that group, if it is here and waits; gives the one to use. */
  public void replica(String group, Request<Optional<HostContext.Running>> request) {
    if (registration.isConfirmed()
        || replicas.of(group).stream().noneMatch(replica -> replica.group().usesMaster())) {
      replicaNow(group, request);
    } else {
      registration.afterConfirmation(() -> replicaNow(group, request));
    }
  }

  private void replicaNow(String group, Request<Optional<HostContext.Running>> request) {
    Optional<LocalReplica> best = replicas.of(group).stream().filter(r -> !r.group().isMaster())
        .max(Comparator.comparingLong(replica -> replica.copy().number()));
    Optional<HostContext.Running> loop = best.flatMap(replicas::need);
    Runnable again = () -> replica(group, request);
    if (best.filter(one -> one.afterStart(again) || replicas.queue().afterWait(one, again)
        || replicas.afterHandover(one, again)).isPresent()) {
      return;
    }
    Optional<String> refusal = bootstrap.problem().or(() -> best.flatMap(replicas.queue()::refusal)
        .map(why -> context.self() + " cannot load " + group + ": " + why));
    if (refusal.isPresent()) {
      request.failed(new IllegalStateException(refusal.get()));
    } else if (best.isEmpty() || loop.isPresent()) {
      request.done(loop);
    } else {
      request.failed(new IllegalStateException(best.get().isStartable()
          ? registration.problem().orElseThrow() : "the replica of " + group + " at "
              + context.self() + " has stopped: " + best.get().lastReport().text()));
    }
  }

  /** Asks all live hosts. */
  public void overview(Consumer<Overview> then) {
    if (!peers.liveness().conditionOf(context.self()).unfit().isEmpty()) {
      selfCheck.forget(); // the other hosts must know that it is ready before an operator does
      announceCondition();
    }
    new Overviews(context, records.entries(), judge, readiness, peers, calls)
        .collect(ownProblems(), names.warnings(), then);
  }

  /** Those that are not of a replica. */
  private List<String> ownProblems() {
    // A host that its master has confirmed is not the stranger, and stays in service.
    List<String> problems =
        new ArrayList<>(registration.isConfirmed() ? List.of() : peers.strangers());
    names.problem().or(bootstrap::problem).or(disk::problem).or(registration::problem)
        .or(() -> shortage.map(why -> "this host rejects writes, and still serves reads: " + why))
        .ifPresent(problems::add);
    return problems;
  }

  /** What the replicas ask for. */
  private final class Replicas implements LocalReplica.Owner {
    @Override
    public void send(LocalReplica from, List<HostLink.Outgoing> messages) {
      long group = from.group().id().generation();
      for (HostLink.Outgoing out : messages) {
        HostCore.this.send(out.host(), new HostMessage.Envelope(
            peers.run(), group, from.copy().number(), out.to(), out.message()));
      }
      mayVote(from);
    }

    /** A replica that is awake sends from time to time, or at least asks the master. */
    private void mayVote(LocalReplica replica) {
      if (replica.group().usesMaster()) {
        registration.voted();
      }
    }

    @Override
    public void ask(HostMessage.Call.Kind kind, Order order, Consumer<HostMessage.Answer> then) {
      if (order instanceof Order.Swap && !registration.isConfirmed()) {
        // An old copy of this host does not know that its group has changed to the master.
        then.accept(Calls.answer(0, HostMessage.Answer.Status.UNKNOWN, "it has not registered"));
        return;
      } else if (order instanceof Order.Swap) {
        registration.voted();
      }
      calls.master(kind, order, then);
    }

    @Override
    public void reported(LocalReplica replica) {
      replicas.reported(replica);
      service.reported(replica);
      if (replica.group().isMaster()) {
        announceMaster();
      }
    }

    /** All replicas share the journal, so if one has an old copy of its records, all have. */
    @Override
    public void ended(LocalReplica replica, Optional<Throwable> failure) {
      replicas.ended(replica);
      reported(replica);
      if (failure.orElse(null) instanceof StoreRefusedException refused && refused.isOldCopy()) {
        String why = "the data directory of " + context.self() + " was rolled back,"
            + " and lacks votes of " + replica.group().id().name() + ". Start the host with its"
            + " latest directory, or with an empty one";
        stopReplicas();
        records.oldCopy(why, () -> {
          throw new HostStoppedException(why, null);
        });
      }
    }
  }
}
