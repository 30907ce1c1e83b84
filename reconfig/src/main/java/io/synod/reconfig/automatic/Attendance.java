package io.synod.reconfig.automatic;

import io.synod.api.model.Configuration;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.reconfig.change.ActiveConfiguration;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Which members have failed, and which could vote again. Every node that may lead keeps count, also
 * while it does not lead: leaders that depose each other must not start to wait again each time.
 * Only time in which this node ran counts, so its own start or pause makes nobody look failed. Loop
 * thread only.
 */
final class Attendance {
  static final long CHECK_NANOS = Duration.ofMillis(100).toNanos();

  /** A member that reports but does not vote may only be slow, so it has this many time-outs. */
  static final int MUTE_TIMEOUTS = 5;

  /** Initial members that answer have this many time-outs to meet each other. */
  private static final int FOUNDING_TIMEOUTS = 10;
  /** Nothing shows that such a member is repaired. It gets another try after this many. */
  private static final int RETRY_TIMEOUTS = 30;

  /** A member has caught up if it has what was decided this many checks ago; links may be slow. */
  private static final int CHECKS_BEHIND = 10;

  /** A member that has not reported for this time is asked: its interval may be longer. */
  private static final long ASK_NANOS = 3 * CHECK_NANOS;

  private final NodeContext context;
  private final ProtocolStack layers;
  private final ActiveConfiguration tracker;
  private final Predicate<NodeId> seemsFailed;
  private final Map<NodeId, Absence> absences = new TreeMap<>();
  private final ArrayDeque<InstanceId> decided = new ArrayDeque<>();
  private long checkedAt;

  /** Times in nanoseconds. */
  private static final class Absence {
    /** Without a report, or without the store that has the vote. */
    private long away;

    /** Without an answer to this node as the leader. */
    private long mute;

    /** As an initial member whose first store still has to meet the others. */
    private long founding;
    /** Until the next try. */
    private long barred;
  }

  Attendance(NodeContext context, ProtocolStack layers, ActiveConfiguration tracker,
      Predicate<NodeId> seemsFailed) {
    this.seemsFailed = seemsFailed;
    this.context = context;
    this.layers = layers;
    this.tracker = tracker;
    this.checkedAt = context.clock().nanos();
  }

  /** Called every {@link #CHECK_NANOS}. */
  void check(Configuration configuration, long timeout) {
    long passed = Math.min(context.clock().nanos() - checkedAt, 2 * CHECK_NANOS);
    checkedAt = context.clock().nanos();
    absences.keySet().retainAll(configuration.ids());
    Set<NodeId> unanswered = layers.register().silentAcceptors();
    for (Member member : configuration.members()) {
      Absence absence = absences.computeIfAbsent(member.id(), id -> new Absence());
      boolean present = tracker.isAlive(member.id(), passed)
          && !(member.role().votes() && tracker.isWithoutVote(member));
      absence.away = present ? 0 : absence.away + passed;
      boolean founding = tracker.isFounding(member.id())
          && tracker.isAlive(member.id(), Math.max(passed, 2 * ASK_NANOS));
      absence.founding = founding ? absence.founding + passed : 0;
      absence.mute = unanswered.contains(member.id()) ? absence.mute + passed : 0;
      absence.barred = absence.away < timeout && isMute(absence, timeout)
          ? RETRY_TIMEOUTS * timeout : Math.max(0, absence.barred - passed);
      if (absence.away >= ASK_NANOS && member.role().learns()) {
        tracker.ask(member.id());
      }
    }
    decided.add(layers.broadcast().decided());
    if (decided.size() > CHECKS_BEHIND) {
      decided.poll();
    }
  }

  /** This node stops to count, so its numbers would be outdated when it leads again. */
  void forget() {
    absences.clear();
  }

  /**
   * Whether the initial members get more time to meet. After a change, those that have not met
   * would take each other for members that have lost their disks.
   */
  boolean awaitsFounders(long timeout) {
    return absences.values().stream().anyMatch(
        absence -> absence.founding > 0 && absence.founding < FOUNDING_TIMEOUTS * timeout);
  }

  private static boolean isMute(Absence absence, long timeout) {
    return timeout > 0 && absence.mute >= MUTE_TIMEOUTS * timeout;
  }

  /**
   * Why another member counts as failed; empty if it does not.
   *
   * @param urgent whether it is enough that the member seems to have failed
   */
  String failure(Member member, long timeout, boolean urgent) {
    Absence absence = absences.get(member.id());
    if (urgent && seemsFailed.test(member.id())) {
      return "does not answer";
    } else if (absence == null || member.id().equals(context.self())) {
      return "";
    } else if (absence.away >= timeout) {
      return tracker.isAlive(member.id(), timeout)
          ? "has no vote with its store" : "does not answer";
    }
    return isMute(absence, timeout) ? "does not vote" : "";
  }

  /** Whether the member has reported since the check before the last, with its voting store. */
  boolean isPresent(Member member) {
    Absence absence = absences.get(member.id());
    return absence != null && absence.away == 0 && !seemsFailed.test(member.id());
  }

  /** Whether the member answers and has caught up. */
  boolean isBack(Member member) {
    Absence absence = absences.get(member.id());
    return absence != null && absence.barred == 0 && tracker.isAlive(member.id(), 2 * ASK_NANOS)
        && !seemsFailed.test(member.id()) && !tracker.decided(member.id()).before(decided.peek());
  }
}
