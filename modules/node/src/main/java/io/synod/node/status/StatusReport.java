package io.synod.node.status;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.effect.Snapshots;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.MachineBacklog;
import io.synod.api.node.NodeStatus;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.storage.SnapshotInfo;
import io.synod.node.store.StoreChecks;
import io.synod.node.store.StoreStatus;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.timing.Schedule;
import io.synod.peers.timing.TimerKind;
import io.synod.reconfig.change.PlanInput;
import io.synod.replication.Replica;
import io.synod.replication.SnapshotPolicy;
import io.synod.replication.machine.MachineCalls;
import io.synod.replication.machine.MachineReports;
import io.synod.replication.verify.DivergenceChecks;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Collects from the layers what a node reports about itself. */
public final class StatusReport {
  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final LocalAcceptor acceptor;
  private final WeakLeaderElection election;
  private final TotalOrderBroadcast broadcast;
  private final Snapshots snapshots;
  private final Replica machine;
  private final DivergenceChecks comparisons;
  private final SnapshotPolicy policy;
  private final Diagnosis diagnosis;
  private final MemberView view;
  private final StoreChecks store;
  private final LongSupplier epoch;
  private Optional<String> ofApplication = Optional.empty();

  /** {@code epoch} counts the starts of the node. */
  public StatusReport(ProtocolStack layers, Replica machine, DivergenceChecks comparisons,
      SnapshotPolicy policy, StatusParts health, StoreChecks store, LongSupplier epoch) {
    this.comparisons = comparisons;
    this.store = store;
    this.epoch = epoch;
    this.context = layers.context();
    this.configurations = layers.configurations();
    this.acceptor = layers.acceptor();
    this.election = layers.election();
    this.broadcast = layers.broadcast();
    this.snapshots = layers.snapshots();
    this.machine = machine;
    this.policy = policy;
    this.diagnosis = health.diagnosis();
    this.view = health.members();
    diagnosis.concerns().warning(() -> ofApplication, "no listener warns any more", 0);
  }

  /** Sets or ends the warning of the listeners. */
  public void applicationWarns(Optional<String> warning) {
    if (!warning.equals(ofApplication)) {
      ofApplication = warning;
      // Wakes a replica in a host, and keeps it awake for the check that tells its host.
      TimerKind.RETRANSMISSION.after(context.timers(), Schedule.WATCH_NODE.nanos(), () -> {});
    }
  }

  private Optional<SnapshotInfo> snapshot() {
    return snapshots.newest();
  }

  public ClusterId cluster() {
    return store.cluster().id();
  }

  /** Whether the store of this node has a vote. */
  public boolean votes() {
    return store.status() instanceof StoreStatus.Voting;
  }

  /** Why commands should be rejected at once: none was decided for a whole request time-out. */
  public Optional<String> outage() {
    return diagnosis.outage();
  }

  /** {@code isLocal}: it is one of this node, so that the others may go on. */
  public record Problem(String text, boolean isLocal) {}

  /** The number of periodic checks so far. */
  public long checks() {
    return diagnosis.checks();
  }

  /** The problem now. A check that has followed so many {@link #checks} is not repeated. */
  public Optional<Problem> problemAfter(long checks) {
    return diagnosis.problemAfter(checks);
  }

  /** Why snapshots fail, or else the warning of the last check. Costs next to nothing. */
  public Optional<String> recentWarning() {
    return policy.problem().or(diagnosis::recentWarning);
  }

  /** As {@link NodeStatus#commands}, without the cost of a status. */
  public long commands() {
    return machine.machine().state().commands();
  }

  /** Whether {@link NodeStatus#backlog} is long enough to delay callers. */
  public boolean isMachineBehind() {
    return machine.machine().calls().lagNanos() >= MachineReports.NOTABLE_NANOS;
  }

  /** The same for {@link NodeStatus#pendingCommands}. */
  public long waiting() {
    return machine.waiting();
  }

  /** The current state of the node. */
  public NodeStatus status() {
    Optional<Problem> problem = problemAfter(checks());
    return new NodeStatus(
        context.self(), context.incarnation(), epoch.getAsLong(), election.leader(),
        broadcast.leading(), votes(), acceptor.promised(), configurations.active(),
        configurations.activeConfiguration(), broadcast.decided(),
        machine.applied(), commands(), broadcast.firstIndex(),
        snapshot().map(SnapshotInfo::last).orElse(InstanceId.NONE), policy.problem(),
        machine.waiting(), problem.map(Problem::text), problem.filter(Problem::isLocal).isPresent(),
        Stream.of(diagnosis.warning(), policy.lastFailure()).flatMap(Optional::stream)
            .reduce((one, next) -> one + ". " + next),
        machine.format(), cluster(), comparisons.divergence(), backlog());
  }

  private MachineBacklog backlog() {
    MachineCalls calls = machine.machine().calls();
    return new MachineBacklog(
        Duration.ofNanos(calls.lagNanos()), calls.logBytes(), calls.running());
  }

  /** The data for a plan of a change. */
  public PlanInput planInput(MembershipStatus members) {
    Map<NodeId, MemberFacts> facts = new TreeMap<>();
    members.memberStatuses().forEach(member -> facts.put(member.id(), view.factsOf(member.id())));
    return new PlanInput(
        members, facts, view.leaderInOffice(), broadcast.decided(), broadcast.firstIndex(),
        snapshot().map(SnapshotInfo::last).orElse(InstanceId.NONE),
        snapshot().map(SnapshotInfo::length).orElse(0L), policy.bytes(),
        machine.format());
  }
}
