package io.synod.peers.liveness;

import io.synod.api.effect.Clock;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.ElectionMessage.Recovered;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Periods;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The table of a node with the {@link PeerFacts} of each peer. The layers record what they
 * observe here, and ask the {@link FailureDetector} what follows. Loop thread only.
 */
public final class PeerRecords {
  private final Clock clock;
  private final long usualPause;
  private final long startedAt;
  private final Map<NodeId, PeerFacts> table = new LinkedHashMap<>();
  private Predicate<NodeId> vouched = peer -> false;
  private boolean isInHost;
  /** The time in which this node has run, as of {@link #countedAt}. */
  private long runningNanos;
  private long countedAt;

  PeerRecords(NodeContext context) {
    this.clock = context.clock();
    this.usualPause = Math.max(Durations.HEARTBEAT, Periods.of(context.settings()).pause());
    this.startedAt = clock.nanos();
    this.countedAt = startedAt;
  }

  /** The table of that node. Keep it: effects without a {@link LinkWatch} get a new one. */
  public static PeerRecords of(NodeContext context) {
    return LinkWatch.of(context).records(context);
  }

  PeerFacts about(NodeId peer) {
    PeerFacts facts = table.get(peer);
    if (facts == null) {
      facts = PeerFacts.none(clock::nanos, () -> runningNanos);
      table.put(peer, facts);
    }
    return facts;
  }

  Collection<PeerFacts> all() {
    return table.values();
  }

  /** Between two messages of a healthy peer. Quicker heartbeats make no machine more punctual. */
  long usualPause() {
    return usualPause;
  }

  long uptime() {
    return clock.nanos() - startedAt;
  }

  /**
   * A host knows which replicas run, although they send nothing while they sleep. While it vouches
   * for a peer, that peer counts as heard, and its last report as new.
   */
  public void vouchedBy(Predicate<NodeId> host) {
    vouched = host;
    isInHost = true;
  }

  public boolean isVouchedFor(NodeId peer) {
    return vouched.test(peer);
  }

  /** Any message of that peer has arrived. */
  public void heard(NodeId peer, Message message) {
    PeerFacts facts = about(peer);
    PeerFacts.Alarms alarms = facts.alarms();
    if (message instanceof Recovered || !alarms.started().hasHappened()) {
      alarms.started().mark();
      alarms.wronglyRefused().forget();
      alarms.dropout().forget();
    } else if (alarms.refused().hasHappened()) {
      alarms.wronglyRefused().mark();
      alarms.dropout().mark();
    } else if (FailureDetector.hasPaused(facts, usualPause)) {
      alarms.dropout().mark();
    }
    alarms.refused().forget();
    facts.message().mark();
  }

  public void reported(NodeId peer, NodeProgress progress) {
    about(peer).report().mark(progress);
  }

  /** Its acceptor has answered. */
  public void replied(NodeId peer, RegisterMessage.Reply reply) {
    if (reply instanceof RegisterMessage.Accepted accepted) {
      about(peer).vote().mark(accepted.upTo());
    }
  }

  public Optional<NodeProgress> lastReport(NodeId peer) {
    return about(peer).report().value();
  }

  /** In nanoseconds. The next report may wait behind a large message, whose bytes count instead. */
  public OptionalLong sinceReport(NodeId peer) {
    PeerFacts facts = about(peer);
    if (!facts.report().hasHappened()) {
      return OptionalLong.empty();
    }
    return OptionalLong.of(
        isVouchedFor(peer) ? 0 : Math.min(facts.report().age(), facts.link().arriving().age()));
  }

  /** The port of that peer refuses connections. Returns whether that is news. */
  public boolean refused(NodeId peer) {
    Moment refused = about(peer).alarms().refused();
    boolean isNews = !refused.hasHappened();
    refused.mark();
    return isNews;
  }

  /** Whether any peer has sent nothing since its port refused. */
  public boolean anyRefuses() {
    for (PeerFacts facts : table.values()) {
      if (facts.alarms().refused().hasHappened()) {
        return true;
      }
    }
    return false;
  }

  /** Of the {@code replicas}, these are the {@code suspects} now. Other peers raise no alarms. */
  public void suspected(
      Collection<NodeId> replicas, Set<NodeId> suspects, Predicate<NodeId> heardByFollower) {
    countRunningTime();
    for (NodeId peer : suspects) {
      about(peer).alarms().suspected().observe(true, 0);
      about(peer).alarms().heardByFollower().observe(heardByFollower.test(peer), 0);
    }
    forAllBut(suspects, facts -> facts.alarms().suspected().end());
    forAllBut(replicas, facts -> facts.alarms().refused().forget());
  }

  /**
   * The time in which this node has run and could hear its peers. A long interval between two calls
   * may count as a pause.
   */
  public long runningNanos() {
    countRunningTime();
    return runningNanos;
  }

  /**
   * The one place that discounts this node's own pauses. Messages may wait unhandled after one, so
   * each suspicion begins again. But a host finds failures on a loop of its own, and while all its
   * groups fail over, each of them has such pauses.
   */
  private void countRunningTime() {
    long step = clock.nanos() - countedAt;
    countedAt += step;
    runningNanos += Math.min(step, FailureDetector.OWN_PAUSE_NANOS);
    if (step > FailureDetector.OWN_PAUSE_NANOS) {
      table.values().stream().map(PeerFacts::alarms)
          .filter(alarms -> !isInHost || !alarms.refused().hasHappened())
          .forEach(alarms -> alarms.suspected().end());
    }
  }

  /** Begins a roll call of these members. */
  public void beginRollCall(Collection<NodeId> members) {
    countRunningTime();
    keepAttendanceOf(members);
  }

  /** Forgets what roll calls have found about all others. */
  public void keepAttendanceOf(Collection<NodeId> members) {
    forAllBut(members, facts -> facts.attendance().forget());
  }

  /** What a roll call has found; see {@link PeerFacts.Attendance}. */
  public void called(NodeId member, boolean away, boolean mute, boolean founding) {
    PeerFacts.Attendance attendance = about(member).attendance();
    long passed = FailureDetector.sinceRollCall(attendance);
    attendance.called().mark();
    attendance.away().observe(away, passed);
    attendance.mute().observe(mute, passed);
    attendance.founding().observe(founding, passed);
  }

  /** That member is called at another address now. It owes no answers to the earlier calls. */
  public void readdressed(NodeId member) {
    about(member).attendance().mute().end();
    about(member).attendance().failedToVote().forget();
  }

  /** That member counts as failed, although it reports. */
  public void failedToVote(NodeId member) {
    about(member).attendance().failedToVote().mark();
  }

  /** An era has taken the vote of that member. */
  public void suspended(NodeId member) {
    PeerFacts.Lapses lapses = about(member).lapses();
    lapses.suspended().mark(lapses.recentSuspensions() + 1);
  }

  /**
   * Called every second. A return that is shorter than the probation counts as downtime. A longer
   * one pays downtime back, and after a minute all of it is forgotten.
   */
  public void checked(NodeId member, boolean counts) {
    PeerFacts facts = about(member);
    boolean restarted = facts.alarms().started().age() < Durations.WATCH;
    boolean isNew = restarted || !facts.lapses().isOut().holds();
    facts.lapses().isOut().observe(
        !counts || restarted || facts.alarms().refused().hasHappened(), 0);
    if (!facts.lapses().isOut().holds()) {
      return;
    }
    Moment.With<PeerFacts.Outages> outages = facts.lapses().outages();
    long gap = outages.age();
    outages.mark(outages.value()
        .filter(last -> gap < FailureDetector.PROBATION_NANOS
            || gap < Math.min(last.nanos(), FailureDetector.FLAP_NANOS))
        .map(last -> new PeerFacts.Outages(
            last.count() + (isNew ? 1 : 0),
            last.nanos() + (gap < FailureDetector.PROBATION_NANOS ? gap : -gap)))
        .orElse(new PeerFacts.Outages(1, 0)));
  }

  /** That node cannot fill a place of the goal now. */
  public void failedGoal(NodeId node) {
    about(node).lapses().failed().mark();
  }

  /** This node has the log up to there, and that peer has not. An earlier debt stays. */
  public void owes(NodeId peer, InstanceId upTo) {
    if (!about(peer).owed().hasHappened()) {
      about(peer).owed().mark(upTo);
    }
  }

  /** That peer has the log up to there, which may settle its debt. */
  public void holds(NodeId peer, InstanceId upTo) {
    if (about(peer).owed().value().filter(upTo::before).isEmpty()) {
      about(peer).owed().forget();
    }
  }

  /** All others need not keep up with the log. */
  public void keepDebtsOf(Collection<NodeId> peers) {
    forAllBut(peers, facts -> facts.owed().forget());
  }

  /** That member is fit to lead. A gap in the numbers shows a loss, a lapse or a restart. */
  public void reportedFit(NodeId member, long number) {
    Moment.With<PeerFacts.Streak> fitness = about(member).fitness();
    Optional<PeerFacts.Streak> streak = FailureDetector.ifFresh(fitness);
    if (streak.filter(last -> last.number() == number).isEmpty()) {
      long nanos = streak.filter(last -> last.number() + 1 == number)
          .map(last -> last.nanos() + fitness.age()).orElse(0L);
      fitness.mark(new PeerFacts.Streak(number, nanos));
    }
  }

  /** The time for which all others have been fit starts again with their next report. */
  public void keepFitnessOf(Collection<NodeId> members) {
    forAllBut(members, facts -> facts.fitness().forget());
  }

  private void forAllBut(Collection<NodeId> kept, Consumer<PeerFacts> action) {
    table.forEach((peer, facts) -> {
      if (!kept.contains(peer)) {
        action.accept(facts);
      }
    });
  }
}
