package io.synod.peers.liveness;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.effect.Clock;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Periods;
import io.synod.peers.timing.Schedule;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Is this peer alive? Each form of that question is here, with its threshold. The answers follow
 * from the {@link PeerFacts} alone, so this class has no state. They may be wrong, and decide only
 * how long a node waits and what it reports. Loop thread only.
 *
 * <p>Any <em>message</em> shows that a process runs. A <em>report</em> of progress waits for the
 * sender's disk, so it shows that the replica works. Passive acceptors report through their proxy.
 * A replica that sleeps sends neither, and counts as heard while its host vouches for it. A peer is
 * <em>suspected</em> when the election misses its heartbeats, or its port refuses.
 *
 * <p>The rule for suspending a member is {@link #failure}:
 *
 * <ol>
 *   <li>A member fails when its voting store has sent no report for one time-out, or has answered
 *       no request for five.
 *   <li>If writes wait for it, it fails as soon as it has been suspected for 100 ms and no follower
 *       hears it.
 *   <li>That shortcut applies only if it {@link #isDown} or {@link #wasSteady}.
 * </ol>
 */
public final class FailureDetector {
  /** The period in which a node that may suspend members looks at each of them. */
  public static final long ROLL_CALL_NANOS = Schedule.CHECK_MEMBERS.nanos();
  /** Nothing waits for a peer that has not reported for this time. */
  public static final long GONE_NANOS = Durations.PATIENCE;
  /** A member that reports but does not vote may only be slow, so it has this many time-outs. */
  public static final int MUTE_TIMEOUTS = 5;
  /** No more of a pause of this node counts towards a suspension. */
  static final long OWN_PAUSE_NANOS = 2 * ROLL_CALL_NANOS;

  /** Shorter than the interval of reports, so that two nodes do not answer each other forever. */
  private static final long ANSWER_NANOS = Durations.REPORT / 2;
  /** A member that has not reported for this time is asked: its interval may be longer. */
  private static final long ASK_NANOS = 3 * ROLL_CALL_NANOS;
  /** One report may be lost and the next one late, whatever their interval is. */
  private static final long FRESH_NANOS = 5 * Periods.LONGEST_REPORT / 2;
  /** Two seconds. A process also needs that long after its start to connect and load its code. */
  private static final long SILENT_NANOS = MemberStatus.SILENT.toNanos();
  /** A busy replica in a host reports news only once in a round. */
  private static final long SLOW_NANOS = 2 * Schedule.BUSY_ROUND_NANOS;
  /** An auxiliary process reports only on request, and is left alone for this time. */
  private static final long AUXILIARY_NANOS = Durations.SELDOM;
  /** A dropout is remembered for this time. */
  private static final long DOUBT_NANOS = 5 * Durations.SELDOM;
  /** Initial members that answer have this many time-outs to meet each other. */
  private static final int FOUNDING_TIMEOUTS = 10;
  /** Nothing shows that a member would vote again. It gets another try after this many. */
  private static final int RETRY_TIMEOUTS = 30;
  /** A member flaps if it is suspended so often, each time within this time of the last. */
  private static final int FLAPS = 3;
  static final long FLAP_NANOS = Durations.SELDOM;
  /** A node that has failed a goal gets no new place for at least this time. */
  public static final long PROBATION_NANOS = Durations.PATIENCE / 2;

  private final NodeId self;
  private final Clock clock;
  private final LinkWatch links;
  private final PeerRecords records;
  private final Function<NodeId, OptionalLong> sinceReport;

  /** Why a member is to be suspended. */
  public enum Failure { SILENT, STORE_WITHOUT_VOTE, DOES_NOT_VOTE }

  /**
   * The one detector of that node. It asks the broadcast for the age of reports, because a plugin
   * may have its own kind. The node passes it on to all parts that have no stable constructor.
   */
  public static FailureDetector of(NodeContext context, TotalOrderBroadcast broadcast) {
    return LinkWatch.of(context).detector(context, peer -> broadcast.sinceLastHeard(peer));
  }

  FailureDetector(
      NodeContext context, LinkWatch links, Function<NodeId, OptionalLong> sinceReport) {
    this.self = context.self();
    this.clock = context.clock();
    this.links = links;
    this.records = links.records(context);
    this.sinceReport = sinceReport;
  }

  /** Where to write what this detector should know. */
  public PeerRecords records() {
    return records;
  }

  // Does its process run?

  /** Whether that node has sent any message in the last seconds. */
  public boolean hears(NodeId peer) {
    return heardWithin(peer, SILENT_NANOS);
  }

  /** Whether it is not heard, although this node has run for long enough to hear it. */
  public boolean isSilent(NodeId peer) {
    return !hears(peer) && hasListened();
  }

  /** Whether this node has run for long enough to hear all that run. */
  public boolean hasListened() {
    return records.uptime() >= SILENT_NANOS;
  }

  /** Whether its heartbeats arrive right now. One may be lost, and the next one late. */
  public boolean isTalking(NodeId peer) {
    return heardWithin(peer, 2 * records.usualPause() + 4 * Durations.ROUND_TRIP) && !isDown(peer);
  }

  /** Whether a message to it now would be an answer. */
  public boolean hasJustSpoken(NodeId peer) {
    return heardWithin(peer, ANSWER_NANOS);
  }

  /** Whether its port refuses connections, and that has not been a false alarm lately. */
  public boolean isDown(NodeId peer) {
    PeerFacts.Alarms alarms = records.about(peer).alarms();
    return alarms.refused().hasHappened() && alarms.wronglyRefused().age() >= DOUBT_NANOS;
  }

  private boolean heardWithin(NodeId peer, long nanos) {
    return records.about(peer).message().age() <= nanos || records.isVouchedFor(peer);
  }

  // Do messages get there?

  /** Whether it has answered something that was sent at that time or later; if not, it is asked. */
  public boolean hasReached(NodeId peer, long sinceNanos) {
    return links.hasReached(peer, sinceNanos);
  }

  /** Whether a large message to or from it is under way, behind which others wait. */
  public boolean hasBusyLink(NodeId peer) {
    return links.isBusy(peer);
  }

  /** Whether that is so for any peer. */
  public boolean isAnyLinkBusy() {
    return links.isAnyBusy();
  }

  // Does its replica work?

  /** Whether it has reported in the last seconds. The status shows this as "heard". */
  public boolean isAlive(NodeId peer) {
    return reportAge(peer) <= SILENT_NANOS;
  }

  /** Whether its last report is new enough to give it a vote. */
  public boolean isFresh(NodeId peer) {
    return reportAge(peer) <= FRESH_NANOS;
  }

  /** Whether it has reported since an event that was so long ago, or its host vouches for it. */
  public boolean hasReportedSince(NodeId peer, long nanosAgo) {
    return reportAge(peer) <= nanosAgo;
  }

  /**
   * Whether the replica itself has shown that it works since a request that was so long ago. A host
   * may have failed a moment ago, so a replica for which it vouches is asked.
   */
  public boolean hasAnsweredSince(NodeId peer, long nanosAgo) {
    return hasReportedSince(peer, nanosAgo)
        && (!records.isVouchedFor(peer) || hasReached(peer, clock.nanos() - nanosAgo));
  }

  /** Whether its last vote reaches that instance. */
  public boolean hasVotedFor(NodeId acceptor, InstanceId instance) {
    return records.about(acceptor).vote().value().filter(to -> !to.before(instance)).isPresent();
  }

  /** Whether to give up on it, after having waited for that time. */
  public boolean isGone(NodeId peer, long waitedNanos) {
    return Math.min(reportAge(peer), waitedNanos) >= GONE_NANOS;
  }

  /** Whether it does not keep up with the log. It may run, with a full disk or a long copy. */
  public boolean lags(NodeId peer) {
    Moment owed = records.about(peer).owed();
    return owed.hasHappened() && owed.age() >= (isAlive(peer) ? SLOW_NANOS : SILENT_NANOS);
  }

  /** Whether it is fit to lead, and has said so without a gap for that time. */
  public boolean hasBeenFit(NodeId member, long nanos) {
    return ifFresh(records.about(member).fitness())
        .filter(streak -> streak.nanos() >= nanos).isPresent();
  }

  /** Whether it is time to ask that auxiliary process for a report. */
  public boolean isCheckDue(NodeId auxiliary) {
    return Math.min(reportAge(auxiliary), records.uptime()) >= AUXILIARY_NANOS;
  }

  /** Whether it has then been asked several times in vain. */
  public boolean hasMissedCheck(NodeId auxiliary) {
    return Math.min(reportAge(auxiliary), records.uptime()) >= AUXILIARY_NANOS + 2 * SILENT_NANOS;
  }

  /** The time since its last report, for people to read; empty if there was none. */
  public Optional<Duration> silence(NodeId peer) {
    long age = reportAge(peer);
    return age == Moment.NEVER ? Optional.empty() : Optional.of(Duration.ofNanos(age));
  }

  /** How old the position in its last report may be. A host vouches for older reports, too. */
  public long ageOfPosition(NodeId peer) {
    return Math.min(records.about(peer).report().age(), SILENT_NANOS);
  }

  private long reportAge(NodeId peer) {
    if (peer.equals(self)) {
      return 0;
    }
    OptionalLong age = sinceReport.apply(peer);
    return age.isPresent() && records.isVouchedFor(peer) ? 0 : age.orElse(Moment.NEVER);
  }

  static <T> Optional<T> ifFresh(Moment.With<T> report) {
    return report.age() <= FRESH_NANOS ? report.value() : Optional.empty();
  }

  // Should it lose its vote, or get it back?

  /**
   * Why another member is to be suspended; empty if it is not.
   *
   * @param urgent whether writes wait for a suspension, and the time-out is the default
   */
  public Optional<Failure> failure(NodeId member, long timeout, boolean urgent) {
    PeerFacts.Attendance attendance = records.about(member).attendance();
    if (timeout == 0 || member.equals(self)) {
      return Optional.empty();
    } else if (urgent && seemsFailed(member)) {
      return Optional.of(Failure.SILENT);
    } else if (attendance.away().hasLasted(timeout)) {
      return Optional.of(
          reportAge(member) <= timeout ? Failure.STORE_WITHOUT_VOTE : Failure.SILENT);
    }
    return attendance.mute().hasLasted(MUTE_TIMEOUTS * timeout)
        ? Optional.of(Failure.DOES_NOT_VOTE) : Optional.empty();
  }

  /** A change of members costs more than an election, so the alarm must last a moment. */
  private boolean seemsFailed(NodeId member) {
    PeerFacts.Alarms alarms = records.about(member).alarms();
    return alarms.suspected().hasLasted(ROLL_CALL_NANOS) && !alarms.heardByFollower().holds()
        && (isDown(member) || wasSteady(records.about(member)));
  }

  /** Whether silence is unusual for it: it was heard beyond its start, and had no dropout. */
  private static boolean wasSteady(PeerFacts facts) {
    return facts.alarms().started().age() - facts.message().age() >= SILENT_NANOS
        && facts.alarms().dropout().age() >= DOUBT_NANOS;
  }

  /**
   * Whether a message that arrives now ends a dropout: a busy machine has such pauses before it has
   * longer ones. They are normal just after a start.
   */
  static boolean hasPaused(PeerFacts facts, long usualPause) {
    return facts.message().age() >= usualPause + 4 * Durations.HEARTBEAT
        && facts.alarms().started().age() >= SILENT_NANOS;
  }

  /** Whether it is suspended again and again. */
  public boolean flaps(NodeId member) {
    return records.about(member).lapses().recentSuspensions() >= FLAPS;
  }

  /** For how much longer it has been away than back, if it was away a moment ago; otherwise 0. */
  public long downtime(NodeId member) {
    return recentOutages(member).map(PeerFacts.Outages::nanos).orElse(0L);
  }

  /** Whether it has failed again and again, and has not lasted since. */
  public boolean keepsFailing(NodeId member) {
    return recentOutages(member).filter(outages -> outages.count() > FLAPS).isPresent();
  }

  private Optional<PeerFacts.Outages> recentOutages(NodeId member) {
    Moment.With<PeerFacts.Outages> outages = records.about(member).lapses().outages();
    return outages.age() < PROBATION_NANOS ? outages.value() : Optional.empty();
  }

  /** Whether it has failed too recently to get a place under a goal with that time-out. */
  public boolean isOnProbation(NodeId node, long timeout) {
    return records.about(node).lapses().failed().age()
        < Math.max(PROBATION_NANOS, Math.min(timeout, FLAP_NANOS));
  }

  /** Whether it has reported since the last roll call. */
  public boolean answersRollCall(NodeId member) {
    return reportAge(member) <= sinceRollCall(records.about(member).attendance());
  }

  static long sinceRollCall(PeerFacts.Attendance attendance) {
    Moment called = attendance.called();
    return called.hasHappened() ? Math.min(called.age(), OWN_PAUSE_NANOS) : ROLL_CALL_NANOS;
  }

  /** Whether it has answered the last roll call with its voting store, and raises no alarm. */
  public boolean isPresent(NodeId member) {
    PeerFacts.Attendance attendance = records.about(member).attendance();
    return attendance.called().hasHappened() && !attendance.away().holds() && !seemsFailed(member);
  }

  /** Whether it has missed so many roll calls that it must be asked for a report. */
  public boolean isOverdue(NodeId member) {
    return records.about(member).attendance().away().hasLasted(ASK_NANOS);
  }

  /** Whether it may have its vote back, once it has caught up. */
  public boolean isBack(NodeId member, long timeout) {
    PeerFacts.Attendance attendance = records.about(member).attendance();
    return attendance.called().hasHappened() && isFresh(member) && !seemsFailed(member)
        && attendance.failedToVote().age() >= RETRY_TIMEOUTS * timeout;
  }

  /**
   * Whether the initial members get more time to meet. After a change, those that have not met
   * would take each other for members that have lost their disks.
   */
  public boolean awaitsFounders(long timeout) {
    return records.all().stream().map(facts -> facts.attendance().founding())
        .anyMatch(founding -> founding.holds() && !founding.hasLasted(FOUNDING_TIMEOUTS * timeout));
  }
}
