package io.synod.runtime.node;

import io.synod.api.effect.Snapshots;
import io.synod.api.effect.Timers;
import io.synod.api.host.ReplicaName;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.membership.Membership;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.message.CallerTime;
import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.node.Divergence;
import io.synod.api.node.Node;
import io.synod.api.node.NodeListener;
import io.synod.api.node.NodeResources;
import io.synod.api.node.NodeStatus;
import io.synod.api.node.OpenWork;
import io.synod.api.node.UpgradeStatus;
import io.synod.api.replication.Limits;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.StateComparison;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotInfo;
import io.synod.node.NodeCore;
import io.synod.replication.apply.UserCode;
import io.synod.replication.machine.Call;
import io.synod.replication.machine.MachineBusyException;
import io.synod.replication.machine.MachineCalls;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.backup.StoredHeader;
import io.synod.runtime.node.io.HiddenMethods;
import io.synod.runtime.node.listener.NodeNotifier;
import io.synod.runtime.node.loop.EventLoop;
import io.synod.runtime.node.members.NodeMembership;
import io.synod.runtime.node.request.LogRequest;
import io.synod.runtime.node.request.LoopQuery;
import io.synod.runtime.node.request.MachineAccess;
import io.synod.runtime.node.request.ReadRequest;
import io.synod.runtime.node.request.RequestContext;
import io.synod.runtime.node.request.SubmitRequest;
import io.synod.serving.snapshot.StoredSnapshots;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Passes the calls of the embedding program to the loop of a node. */
final class NodeHandle implements Node, PortOwner, StopAdvisor, DataLimit, TimedCommands {
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final String TOO_MANY = "too many requests wait for this node";

  private final NodeConfig config;
  private final NodeResources resources;
  /** In a host: the way to the group of this replica. */
  private final Optional<ClusterAccess> group;
  private final EventLoop loop;
  private final NodeCore core;
  private final MachineAccess machine;
  private final BiConsumer<byte[], Consumer<Outcome>> toAnyLeader;
  private final RequestContext requests;
  private final Shutdown shutdown;
  private final Farewell farewell;
  private final NodeMembership membership;
  private final NodeNotifier notifier;
  private final StoredSnapshots snapshots;
  private final Timers timers;
  private final Supplier<String> variant;
  private volatile Runnable closePort = () -> {};

  /** What a backup is made of. {@code variant} is asked on the loop. */
  record Backups(StoredSnapshots snapshots, Supplier<String> variant) {}

  NodeHandle(
      NodeResources resources, Optional<ClusterAccess> group, NodeCore core, MachineAccess machine,
      Shutdown shutdown, NodeNotifier notifier, Backups backups,
      NodeMembership.MembershipServices services) {
    this.variant = backups.variant();
    this.resources = resources;
    this.config = services.config();
    this.snapshots = backups.snapshots();
    this.timers = services.timers();
    this.group = group;
    this.loop = machine.requests().loop();
    this.core = core;
    this.machine = machine;
    this.toAnyLeader = machine.machine()::submit;
    this.requests = machine.requests();
    this.shutdown = shutdown;
    this.farewell = new Farewell(loop, core, timers);
    this.notifier = notifier;
    this.membership = new NodeMembership(this::ask, core, services);
  }

  @Override
  public CompletionStage<Outcome> submit(byte[] command) {
    return submit(command, toAnyLeader);
  }

  private CompletionStage<Outcome> submit(
      byte[] command, BiConsumer<byte[], Consumer<Outcome>> way) {
    CompletionStage<Outcome> stage = add(command, way, Optional.empty());
    requests.wakeForCommand();
    return stage;
  }

  @Override
  public ClusterAccess asLeader(long fencingToken) {
    return new LeaderAccess(this, command ->
        submit(command, (copy, then) -> core.submitAsLeader(fencingToken, copy, then)));
  }

  @Override
  public List<CompletionStage<Outcome>> submitAll(List<byte[]> commands) {
    try {
      return commands.stream().map(command -> add(command, toAnyLeader, Optional.empty())).toList();
    } finally {
      loop.wake();
    }
  }

  @Override
  public List<CompletionStage<Outcome>> submitTimed(List<Command> commands) {
    try {
      return commands.stream()
          .map(command -> add(command.bytes(), toAnyLeader, Optional.of(command.limit()))).toList();
    } finally {
      loop.wake();
    }
  }

  private CompletionStage<Outcome> add(byte[] command, BiConsumer<byte[], Consumer<Outcome>> way,
      Optional<CallerTime.Limit> limit) {
    Optional<Outcome> refusal = requests.refusalOfCommand(command.length);
    if (refusal.isPresent()) {
      return CompletableFuture.completedFuture(machine.counted(refusal.get()));
    }
    SubmitRequest request = new SubmitRequest(machine, command.clone(), way, limit);
    machine.measurements().submitted(request);
    if (!loop.offerQuietly(request, requests.queueBytes())) {
      machine.measurements().dropped(request);
      return CompletableFuture.completedFuture(
          machine.counted(new Outcome.Rejected(Outcome.Rejected.Reason.OVERLOADED, TOO_MANY)));
    }
    return request.stage;
  }

  @Override
  public CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId minIndex, byte[] query) {
    Objects.requireNonNull(mode, "mode");
    Objects.requireNonNull(minIndex, "minIndex");
    Optional<ReadOutcome> refusal = requests.refusalOfQuery(query.length);
    if (refusal.isPresent()) {
      return CompletableFuture.completedFuture(machine.counted(refusal.get()));
    }
    ReadRequest request = new ReadRequest(machine, mode, minIndex, query.clone());
    return loop.offer(request, requests.queueBytes()) ? request.stage
        : CompletableFuture.completedFuture(machine.counted(new ReadOutcome.Unavailable(TOO_MANY)));
  }

  @Override
  public CompletionStage<LogOutcome> readLog(Position after, int maxBytes) {
    LogRequest request = new LogRequest(machine, config.cluster(), after, maxBytes);
    return loop.offer(request, requests.queueBytes()) ? request.stage
        : CompletableFuture.completedFuture(new LogOutcome.Unavailable(TOO_MANY));
  }

  @Override
  public CompletionStage<NodeStatus> status() {
    return ask(query -> query.answer(core.report().status()));
  }

  @Override
  public CompletionStage<OpenWork> openWork() {
    return ask(query -> core.replication().openWork(query::answer, query::refuse));
  }

  @Override
  public Optional<String> groupName() {
    return group.flatMap(ClusterAccess::groupName);
  }

  @Override
  public ClusterId hostsId() {
    return group.map(ClusterAccess::hostsId).orElse(ClusterId.NONE);
  }

  @Override
  public ClusterAccess group(String name) {
    return group.isPresent() ? group.get().group(name) : Node.super.group(name);
  }

  @Override
  public Membership membership() {
    return membership;
  }

  @Override
  public CompletionStage<Optional<String>> whyNeeded(NodeId member) {
    return ask(query -> {
      List<NodeId> known = core.members().status().memberStatuses().stream()
          .map(MembershipStatus.MemberStatus::id).toList();
      if (known.contains(member)) {
        core.whyNeeded(member, query::answer);
      } else {
        query.refuse(
            new IllegalArgumentException("no member is named " + member + "; there are " + known));
      }
    });
  }

  @Override
  public CompletionStage<Limits> limits() {
    return ask(query -> query.answer(core.replication().limits().valid()));
  }

  @Override
  public boolean ignoresDataLimit() {
    return machine.extras().ignoresDataLimit();
  }

  @Override
  public CompletionStage<Limits> changeLimits(UnaryOperator<Limits> change) {
    Objects.requireNonNull(change, "change");
    return ask(query -> whenQuorumAnswers(query, "nothing was changed", () -> {
      try {
        core.replication().limits().change(change, query::answer, query::refuse);
      } catch (Throwable e) { // from the caller's function, or because of its result
        query.refuse(e);
      }
    }));
  }

  @Override
  public CompletionStage<UpgradeStatus> upgradeStatus() {
    return ask(query -> core.upgrade().status(query::answer, query::refuse));
  }

  @Override
  public CompletionStage<UpgradeStatus> finalizeUpgrade() {
    return ask(query -> core.upgrade().finalizeUpgrade(query::answer, query::refuse));
  }

  @Override
  public CompletionStage<SnapshotInfo> snapshot() {
    return ask(query -> {
      if (!snapshot(query, query::answer)) {
        query.refuse(new IllegalStateException("another snapshot is being written, or commands"
            + " wait to be applied: try again later"));
      }
    });
  }

  /** Starts a snapshot if possible. A failure refuses the query. */
  private boolean snapshot(LoopQuery<?> query, Consumer<SnapshotInfo> then) {
    return core.snapshot(new Snapshots.Writing() {
      @Override
      public void written(SnapshotInfo info) {
        then.accept(info);
      }

      @Override
      public void failed(String why, Throwable cause) {
        query.refuse(new IllegalStateException("the snapshot failed: " + why, cause));
      }
    });
  }

  @Override
  public CompletionStage<InputStream> backup() {
    return currentBackup(false);
  }

  @Override
  public CompletionStage<InputStream> forceBackup() {
    return currentBackup(true);
  }

  private CompletionStage<InputStream> currentBackup(boolean forced) {
    return ask(query -> whenQuorumAnswers(
        query, "the backup could lack acknowledged commands", () -> save(query, forced)));
  }

  /**
   * Runs {@code then} when a quorum has confirmed the leader and this node has applied everything
   * that was acknowledged before. Otherwise refuses the query, so that nothing happens later that
   * the caller no longer expects.
   */
  private void whenQuorumAnswers(LoopQuery<?> query, String otherwise, Runnable then) {
    core.machine().read(ReadMode.LINEARIZABLE, InstanceId.NONE, null, outcome -> {
      if (outcome instanceof ReadOutcome.Answer) {
        loop.post(then::run); // the state machine's thread may have ended the read
      } else {
        query.refuse(new IllegalStateException("no quorum answered in time, so " + otherwise
            + core.report().status().problem().map(problem -> ": " + problem).orElse("")));
      }
    });
  }

  /** Asks the state machine of this node. */
  CompletionStage<Optional<byte[]>> holdForBackup(StateMachine own, long backup, Duration time) {
    MachineCalls calls = core.replication().calls();
    return ask(query -> calls.ask(Call.<Runnable>of("holdForBackup()", () -> {
      Optional<byte[]> command =
          Objects.requireNonNull(own.holdForBackup(backup, time), "the result is null");
      Optional<String> hidden = command.isPresent() ? Optional.empty() : new HiddenMethods(own)
          .of("holdForBackup", inner -> inner.holdForBackup(backup, time).isPresent());
      return () -> hidden.ifPresentOrElse(why -> query.refuse(new IllegalStateException(
          "the backup could contain only a part of a transaction, because " + why)),
          () -> query.answer(command));
    }, Runnable::run).until(calls.requestDeadline()).onFailure(
        thrown -> query.refuse(thrown instanceof MachineBusyException ? thrown
            : new IllegalStateException(UserCode.threw("holdForBackup()", thrown), thrown)))));
  }

  private void save(LoopQuery<InputStream> query, boolean forced) {
    if (!forced && core.replication().checks().divergence() == Divergence.OWN_STATE) {
      query.refuse(new IllegalStateException("the state of " + config.node() + " differs from that"
          + " of a majority, and either may be right. To save this one, use 'synod backup --force'"
          + " or Node.forceBackup()"));
      return;
    }
    boolean begun = snapshot(query, written -> snapshots.open(
        (info, content) ->
            query.answer(new StoredHeader(config.cluster(), info.last(), variant.get(),
                config.get(GroupBackup.PART)).pack(content, core.replication().level())),
        failure -> query.refuse(new IllegalStateException(
            "the snapshot cannot be read: " + failure.getMessage(), failure))));
    if (!begun) {
      timers.after(RETRY_NANOS, () -> save(query, forced)); // another snapshot is being written
    } else if (core.replication().checks().warningOfStates().isPresent()) {
      core.layers().context().log().warn("makes a backup while the states of the replicas differ:"
          + " it has only the state of this one");
    }
  }

  @Override
  public CompletionStage<StateComparison> verify() {
    return ask(query -> core.replication().verifier().verify(query::answer, query::refuse));
  }

  @Override
  public CompletionStage<StateComparison> acceptDifferences() {
    return ask(query -> core.replication().verifier().accept(query::answer, query::refuse));
  }

  @Override
  public CompletionStage<InstanceId> rebuildFrom(NodeId source) {
    Objects.requireNonNull(source, "source");
    return ask(query -> core.rebuild().from(replicaAt(source), query::answer, query::refuse));
  }

  /** The member of this group at that host; any other name stays as it is. */
  private NodeId replicaAt(NodeId name) {
    return core.layers().configurations().learners().stream().filter(member -> group.isPresent()
        && ReplicaName.of(member).filter(replica -> replica.host().equals(name)).isPresent())
        .findFirst().orElse(name);
  }

  @Override
  public void addListener(NodeListener listener) {
    Objects.requireNonNull(listener, "listener");
    loop.post(() -> notifier.add(listener));
  }

  @Override
  public void removeListener(NodeListener listener) {
    loop.post(() -> notifier.remove(listener));
  }

  private <T> CompletionStage<T> ask(Consumer<LoopQuery<T>> body) {
    LoopQuery<T> query = new LoopQuery<>(requests, body, "node " + config.node() + " is stopped");
    loop.post(query);
    return query.stage;
  }

  @Override
  public NodeResources resources() {
    return resources;
  }

  @Override
  public CompletionStage<Void> stopped() {
    return shutdown.stopped();
  }

  @Override
  public void closeFirst(Runnable port) {
    closePort = port;
  }

  /** Refuses new commands. Completes when the open ones have ended, or the node has. */
  CompletableFuture<?> drain(boolean handsOver) {
    return CompletableFuture.anyOf(farewell.begin(handsOver), shutdown.done());
  }

  @Override
  public void close() {
    closePort.run();
    if (!shutdown.isInside()) {
      Farewell.await(drain(true));
    }
    shutdown.close();
  }

  @Override
  public void kill() {
    closePort.run();
    shutdown.kill();
  }

  @Override
  public String toString() {
    return "node " + config.node();
  }
}
