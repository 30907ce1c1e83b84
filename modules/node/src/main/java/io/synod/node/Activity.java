package io.synod.node;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.effect.Timers;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.node.Health;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.node.status.Diagnosis;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Schedule;
import io.synod.peers.timing.TimerKind;
import io.synod.reconfig.rules.Suspension;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Whether a node is idle, and how often it needs the rounds of its {@link Schedule}. Its host tells
 * it to {@link #sleep} and to {@link #wake}. Asleep, it still handles messages and keeps its
 * deadlines, but runs no periodic task, and so sends nothing. Loop thread only.
 */
public final class Activity {
  /** How long the pace stays quick after something unusual, unless all is done sooner. */
  private static final long HURRY_NANOS = 5 * Schedule.QUICK_ROUND_NANOS;
  /** Longer than the pauses of retransmissions, so that whatever is unfinished shows itself. */
  private static final long LINGER_NANOS = Durations.COSTLY_RESEND_MAX + HURRY_NANOS;
  /** Longer than all time-outs: what is not settled by then waits for another host. */
  private static final long UNSETTLED_NANOS = Durations.PATIENCE + 2 * LINGER_NANOS;
  /** An overloaded host may have only one round in that time, and lose its messages. */
  private static final int UNSETTLED_ROUNDS = 6;
  /** A member that has reported without voting is tried again within this time. */
  private static final long RETURN_NANOS = Durations.SELDOM;

  /** So a replica that is unloaded again and again spends at most 5 % of its time in restarts. */
  private static final int IDLE_TIME_PER_RESTART = 20;

  /** How often the node has a round. */
  public enum Pace {
    QUICK,
    STEADY,
    ASLEEP;

    /** The least time between two rounds, while there are any. */
    public long nanos() {
      return this == QUICK ? Schedule.QUICK_ROUND_NANOS : Schedule.STEADY_ROUND_NANOS;
    }
  }

  /** What a node needs from the host that runs it. */
  public interface Host {
    Pace pace();

    void pace(Pace pace);

    /** Whether that peer probably gets what is sent to it. */
    boolean reaches(NodeId peer);

    boolean reachesAll();

    /** Whether the host of that peer is down, although it has had the time to connect. */
    boolean isDown(NodeId peer);

    /** Whether a timer waits that may repeat a question. */
    boolean awaitsAnswer();

    /** Whether that peer runs, and would have spoken if its last report were outdated. */
    boolean vouchesFor(NodeId peer);

    /** Of the host of that member, which may be this node. An almost full heap counts as full. */
    MemberFacts.Disk diskOf(NodeId member);
  }

  private final Host host;
  private final NodeContext context;
  private final ConfigurationSource eras;
  private final Function<Configuration, QuorumSystem> quorums;
  private final RoundBasedConsensus consensus;
  private final WeakLeaderElection election;
  private final TotalOrderBroadcast log;
  private final Replication replication;
  private final MemberChanges members;
  private final Rebuild rebuild;
  private final Diagnosis diagnosis;
  private final boolean keepsVotes;
  private long workedAt;
  private int roundsWithoutWork;
  private long hurriedAt;
  /** Whether nothing was left to do when it last fell asleep. */
  private boolean settled;
  /** What was decided at the end of the last round. */
  private InstanceId checked = InstanceId.NONE;
  /** What was decided when a deadline last woke it. */
  private Optional<InstanceId> atLastDeadline = Optional.empty();
  private Timers.Timer alarm = () -> {};

  Activity(ProtocolStack layers, Replication replication, MemberChanges members, Rebuild rebuild,
      Diagnosis diagnosis, Host host) {
    this.rebuild = rebuild;
    this.host = host;
    this.context = layers.context();
    this.eras = layers.configurations();
    this.quorums = layers.quorums();
    this.consensus = layers.consensus();
    this.election = layers.election();
    this.log = layers.broadcast();
    this.replication = replication;
    this.members = members;
    this.diagnosis = diagnosis;
    this.keepsVotes = layers.stable() && layers.durable();
  }

  /** Whether it has had no work for a while, and has nothing left that it could do itself. */
  public boolean isIdle() {
    long quiet = now() - workedAt;
    // Each periodic task must have seen the last work. Retransmissions and silence take longer.
    boolean waits = host.awaitsAnswer() || !host.reachesAll();
    if (quiet < (waits ? LINGER_NANOS : Schedule.WATCH_NODE.nanos())) {
      return false;
    } else if (unsettled().isEmpty()) {
      return !lacksLeader(); // phase 1 at passive acceptors is no problem yet, and wakes nobody
    }
    return roundsWithoutWork >= UNSETTLED_ROUNDS
        && quiet >= (owesVote() ? RETURN_NANOS : UNSETTLED_NANOS);
  }

  /** Ends the rounds. Returns what is left undone: a problem here, or a warning about a peer. */
  public Health sleep() {
    Health undone = new Health(ownProblem(), peerBehind());
    settled = undone.equals(Health.GOOD);
    host.pace(Pace.ASLEEP);
    setAlarm();
    return undone;
  }

  /** Whether it sleeps although something was left undone. */
  public boolean hasGivenUp() {
    return isAsleep() && !settled;
  }

  /** Whether it sleeps, but has a request, or the news that what it had given up is done. */
  public boolean shouldWake() {
    return isAsleep() && (hasRequests() || !settled && unsettled().isEmpty());
  }

  /** Whether it sleeps with nothing to wait for, and a restart would lose nothing. */
  public boolean couldRestart() {
    return keepsVotes && isAsleep() && settled && !hasRequests() && unsettled().isEmpty()
        && replication.time().untilDeadline().isEmpty() && replication.calls().isIdle();
  }

  /**
   * Whether it has been idle for much longer than a restart would take. The state machine needs for
   * that about as long as for its calls since the last one, or less.
   */
  public boolean isWorthRestarting() {
    return (now() - workedAt) / IDLE_TIME_PER_RESTART >= replication.calls().workedNanos();
  }

  public boolean isAsleep() {
    return host.pace() == Pace.ASLEEP;
  }

  /** The node has work, so it wakes or stays awake. */
  public void wake() {
    workedAt = now();
    roundsWithoutWork = 0;
    if (isAsleep()) {
      alarm.cancel();
      host.pace(Pace.STEADY);
    }
  }

  /** The same for work that depends on timers, such as an election. */
  public void hurry() {
    wake();
    hurriedAt = workedAt;
    host.pace(Pace.QUICK);
  }

  /** Wakes it without quick rounds. Returns false, and does nothing, if a deadline needs them. */
  public boolean wakeSlowly() {
    if (untilDeadline() < 2 * Schedule.STEADY_ROUND_NANOS) {
      return false;
    }
    wake();
    host.pace(Pace.STEADY);
    return true;
  }

  /** For a node that has had no work: ends the rounds now, if they would find nothing to do. */
  public boolean sleepIfSettled() {
    settled = !host.awaitsAnswer() && !lacksLeader() && !replication.verifier().isBusy()
        && replication.time().isKnown() && behind().isEmpty() && peerBehind().isEmpty()
        && diagnosis.findsNothing();
    if (settled) {
      diagnosis.check(); // commands are rejected by what it has found last
      host.pace(Pace.ASLEEP);
      setAlarm();
    }
    return settled;
  }

  /** Chooses the pace until the next round. */
  public void endOfRound() {
    roundsWithoutWork++;
    if (log.leading() && host.reachesAll() && isIdle() && unsettled().isEmpty()) {
      replication.checks().beforeRest();
    }
    if (hasRequests() || replication.verifier().isBusy()) {
      wake();
    }
    host.pace(needsTimers() || isInHurry() ? Pace.QUICK : Pace.STEADY);
    checked = log.decided();
  }

  private boolean isInHurry() {
    long since = now() - hurriedAt;
    return since < Schedule.QUICK_ROUND_NANOS || since < HURRY_NANOS
        && (host.awaitsAnswer() || !host.reachesAll() || hasRequests()
            || behind().isPresent() || peerBehind().isPresent());
  }

  /** Whether only a timer can help the node on. */
  private boolean needsTimers() {
    boolean stalled = checked.equals(log.decided())
        && (hasRequests() || consensus.inFlight() > 0);
    return lacksLeader() || stalled || owesVote()
        || untilDeadline() < Schedule.STEADY_ROUND_NANOS;
  }

  /**
   * Followers set it too, because the leader may fail. An unsettled node wakes to try again, and
   * one with a warning to see whether that still holds. A deadline at which nothing could be
   * decided waits for that next try, or a group without a quorum would never sleep.
   */
  private void setAlarm() {
    long period = Schedule.REPORT_IN_SLEEP.nanos();
    long report = period + context.random().nextLong(period / 4);
    long deadline = untilDeadline();
    if (deadline <= report && (settled || !atLastDeadline.equals(Optional.of(log.decided())))) {
      alarm = TimerKind.DEADLINE.after(context.timers(), deadline, () -> {
        atLastDeadline = Optional.of(log.decided());
        hurry();
      });
    } else if (!settled || diagnosis.recentWarning().isPresent()) {
      alarm = TimerKind.DEADLINE.after(context.timers(), report, this::hurry);
    } else {
      alarm = Schedule.REPORT_IN_SLEEP.next(context.timers(), report, () -> {
        setAlarm();
        log.report();
      });
    }
  }

  /** Whether it neither leads nor follows. An auxiliary need not know the leader. */
  public boolean lacksLeader() {
    NodeId self = context.self();
    return !log.leading()
        && election.leader().filter(leader -> !leader.equals(self)).isEmpty()
        && !eras.activeConfiguration().isAuxiliary(self);
  }

  /** Whether it could lead with the peers that it reaches, and would suspend none of the others. */
  public boolean hasEnoughPeers() {
    QuorumSystem system = quorums.apply(eras.activeConfiguration());
    Set<NodeId> left = new TreeSet<>(system.acceptors());
    left.removeIf(id -> !id.equals(context.self()) && !host.reaches(id));
    return !members.automatic().suspends() && QuorumSystem.hasBothQuorums(system, left);
  }

  /** Whether somebody waits for a command, a read, a rebuild or a change of members. */
  public boolean hasRequests() {
    return replication.replica().isAnyWaiting() || members.coordinator().doing().isPresent()
        || !members.client().pending().isEmpty() || rebuild.isBusy();
  }

  /**
   * What is still to be done; empty if the node has no problem, has applied all that is decided,
   * and the members that can be reached have reported the same log and era.
   */
  private Optional<String> unsettled() {
    return ownProblem().or(this::peerBehind);
  }

  private Optional<String> ownProblem() {
    return diagnosis.problem().or(this::behind);
  }

  private Optional<String> behind() {
    if (eras.activeConfiguration().isAuxiliary(context.self())) {
      return Optional.empty(); // it hears only what a quorum needs it for
    } else if (!eras.current().equals(eras.active())) {
      return Optional.of("era " + eras.current() + " is not active yet");
    } else if (!replication.replica().applied().equals(log.decided()) || consensus.inFlight() > 0) {
      return Optional.of("not all commands are applied");
    } else if (replication.replica().notes().isUnderWay()) {
      return Optional.of("a note of the state machine is not applied yet");
    }
    return Optional.empty();
  }

  private Optional<String> peerBehind() {
    if (eras.activeConfiguration().isAuxiliary(context.self())) {
      return Optional.empty();
    }
    return eras.learners().stream().filter(host::reaches).filter(id -> !isLevel(id)).findFirst()
        .map(id -> id + " has no vote, or not the same log");
  }

  /** Whether that member votes as it should, and has reported the log and the era of this node. */
  private boolean isLevel(NodeId member) {
    return member.equals(context.self())
        || !Suspension.of(eras.activeConfiguration(), member)
        && log.progressOf(member).filter(
            report -> report.decided().equals(log.decided())
                && report.active().equals(eras.active())).isPresent();
  }

  /** Whether this node leads, and a suspended member that can be reached waits for its vote. */
  private boolean owesVote() {
    Configuration active = eras.activeConfiguration();
    return log.leading()
        && active.ids().stream().anyMatch(id -> Suspension.of(active, id) && host.reaches(id));
  }

  /** The nanoseconds until the next deadline of the state machine. */
  private long untilDeadline() {
    return replication.time().untilDeadline().orElse(Long.MAX_VALUE);
  }

  private long now() {
    return context.clock().nanos();
  }
}
