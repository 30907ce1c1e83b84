package io.synod.reconfig.automatic;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.MemberGoal;
import io.synod.api.model.Ballot;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Schedule;
import io.synod.reconfig.change.ActiveConfiguration;
import io.synod.reconfig.change.ChangeRequest;
import io.synod.reconfig.change.ChangeRequest.Kind;
import io.synod.reconfig.change.ReconfigurationCoordinator;
import io.synod.reconfig.rules.Failover;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides when the leader changes the members without a request. {@link FailedMembers}, {@link
 * GoalPursuit} and {@link ReturningMembers} say what is due. Loop thread only.
 */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
public final class AutomaticReconfigurer {
  /** No vote is given back for this time after a change. A suspension never waits. */
  private static final long PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

  private final NodeContext context;
  private final ConfigurationSource configurations;
  private final RoundBasedConsensus consensus;
  private final TotalOrderBroadcast broadcast;
  private final ReconfigurationCoordinator coordinator;
  private final FailureDetector detector;
  private final MemberFacts.Source facts;
  private final RollCall rollCall;
  private final LatestEra latest;
  private final FailedMembers failed;
  private final ReturningMembers returning;
  private final ActiveConfiguration tracker;
  private final DisplacedAuxiliaries displaced;
  private Optional<GoalPursuit> pursuit = Optional.empty();
  private boolean checking;
  private boolean confirming;
  private boolean isNewLeader;
  private long changedAt;
  private long pendingNanos;
  private Ballot ledIn = Ballot.BOTTOM;

  /** The change that was started last; the coordinator may have ended it. */
  private Optional<Request> started = Optional.empty();

  public AutomaticReconfigurer(
      NodeContext context, ProtocolStack layers, ActiveConfiguration tracker,
      ReconfigurationCoordinator coordinator, MemberFacts.Source facts,
      Supplier<MemberGoal> goal) {
    this.facts = facts;
    this.displaced = new DisplacedAuxiliaries(context, layers.configurations(), goal);
    this.tracker = tracker;
    this.context = context;
    this.configurations = layers.configurations();
    this.consensus = layers.consensus();
    this.broadcast = layers.broadcast();
    this.coordinator = coordinator;
    this.detector = FailureDetector.of(context, broadcast);
    this.rollCall = new RollCall(detector, tracker, layers.register());
    this.latest = new LatestEra(context, layers.configurations(), coordinator.rules());
    this.returning = new ReturningMembers(latest, detector, tracker, facts);
    this.failed = new FailedMembers(
        context.self(), layers.register(), layers.consensus(), latest, detector, facts, returning);
    this.changedAt = context.clock().nanos();
  }

  /** Called every second, and when another era is active. */
  public void check() {
    displaced.check();
    schedule();
  }

  private void schedule() {
    if (!checking && (latest.timeout() > 0 || latest.rejoins() || !goal().isNone())
        && configurations.activeConfiguration().mayLead(context.self())) {
      checking = true;
      Schedule.CHECK_MEMBERS.next(context.timers(), this::tick);
    }
  }

  /** The goal that the members follow. */
  public MemberGoal goal() {
    return displaced.goal();
  }

  /** Whether a leader suspends acceptors that fail. */
  public boolean suspends() {
    return latest.failover() != Failover.NONE;
  }

  /** Whether an initial member without a vote still gets time before it is suspended. */
  public boolean awaitsFounders() {
    return detector.awaitsFounders(latest.timeout());
  }

  /** Whether a leader may suspend this node. */
  public boolean maySuspendThisNode() {
    return suspends() && configurations.activeConfiguration()
        .member(context.self()).filter(self -> self.role() == Role.ACCEPTOR).isPresent();
  }

  private void tick() {
    checking = false;
    isNewLeader = false;
    pendingNanos = latest.isPending() ? pendingNanos + FailureDetector.ROLL_CALL_NANOS : 0;
    rollCall.take(latest.last(), latest.timeout());
    pursue(broadcast.leading() ? goal() : MemberGoal.NONE);
    startIfDue();
    schedule();
    if (!checking) {
      rollCall.forget();
      pursue(MemberGoal.NONE);
    }
  }

  private void pursue(MemberGoal now) {
    if (now.isNone()) {
      pursuit.ifPresent(over -> tracker.askCandidates(List.of()));
      pursuit = Optional.empty();
    } else if (pursuit.isEmpty()) {
      pursuit = Optional.of(
          new GoalPursuit(context, latest, detector, tracker, facts, returning));
    }
    pursuit.ifPresent(its -> its.onRollCall(now));
  }

  /** Whether this node leads a cluster with a goal, and gets no answer from that member. */
  public boolean misses(NodeId id) {
    return pursuit.filter(its -> its.misses(id)).isPresent();
  }

  /** Why the cluster gets no closer to its goal, if this node leads. */
  public Optional<String> obstacleToGoal() {
    return pursuit.flatMap(GoalPursuit::obstacle);
  }

  /**
   * A node that has begun to lead acts as soon as it can. Until the next check, a rival that
   * reaches the same acceptor could depose it, again and again. So does one whose writes wait.
   */
  public void endOfTurn() {
    if (checking && broadcast.leading()) {
      Ballot ballot = consensus.ballot().orElse(ledIn);
      if (!ballot.sameLeader(ledIn)) {
        ledIn = ballot;
        isNewLeader = true;
        coordinator.onProgress(); // ends a change of the ballot before
      }
      if (isNewLeader || failed.isUrgent()) {
        startIfDue();
      }
    }
  }

  private void startIfDue() {
    Optional<Due> due = due();
    // A change that still waits for members may have been overtaken by their failure or return.
    started.filter(request -> !due.equals(Optional.of(request.change)))
        .ifPresent(coordinator::cancel);
    due.filter(change -> coordinator.canStart(change.kind(), change.wanted())).ifPresent(change -> {
      if (change.kind() != Kind.RESTORE && configurations.decidedByLog()) {
        startWhenQuorumAnswers();
      } else {
        start(change);
      }
    });
  }

  /**
   * A leader in a minority must not propose to continue without the others. If one auxiliary voted
   * for this, the majority would have to read the proposed configuration, and could not reach it.
   */
  private void startWhenQuorumAnswers() {
    if (!confirming) {
      confirming = true;
      broadcast.readIndex(index -> {
        confirming = false;
        due().filter(change -> index >= 0 && coordinator.canStart(change.kind(), change.wanted()))
            .ifPresent(this::start);
      });
    }
  }

  private void start(Due change) {
    context.log().info("changing the roles, because " + change.why());
    started = Optional.of(new Request(change));
    coordinator.change(change.expected(), change.wanted(), started.get());
  }

  private Optional<Due> due() {
    if (!broadcast.leading() || !latest.era().equals(configurations.current())
        || awaitsFounders()) {
      return Optional.empty();
    }
    boolean settled = !latest.isPending() && context.clock().nanos() - changedAt >= PAUSE_NANOS;
    return failed.suspension(pendingNanos)
        .or(() -> settled ? stepToGoal().or(returning::restoration) : Optional.empty());
  }

  private Optional<Due> stepToGoal() {
    return pursuit.filter(its -> its.goal().equals(goal())).flatMap(GoalPursuit::due);
  }

  private final class Request implements ChangeRequest {
    private final Due change;

    Request(Due change) {
      this.change = change;
    }

    @Override
    public Kind kind() {
      return change.kind();
    }

    @Override
    public void done(ChangeOutcome outcome) {
      changedAt = context.clock().nanos();
      pursuit.ifPresent(its -> its.ended(change, outcome));
    }
  }
}
