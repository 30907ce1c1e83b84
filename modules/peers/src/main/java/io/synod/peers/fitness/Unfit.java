package io.synod.peers.fitness;

import static io.synod.peers.fitness.Unfit.Duty.KEEP;
import static io.synod.peers.fitness.Unfit.Duty.LEAD;
import static io.synod.peers.fitness.Unfit.Duty.QUORUM;
import static io.synod.peers.fitness.Unfit.Duty.SERVE;
import static io.synod.peers.fitness.Unfit.Duty.VOTE;

import io.synod.api.model.NodeId;
import io.synod.peers.fitness.MemberFacts.Disk;
import io.synod.peers.fitness.MemberFacts.Log;
import io.synod.peers.fitness.MemberFacts.Machine;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Why a member is not fit, the worst reason first, and for which duties. A new kind of trouble is a
 * row here, and a fact in {@link MemberFacts}.
 */
@SuppressWarnings("ImmutableEnumChecker") // pure functions, and immutable lists
public enum Unfit {
  SILENT("does not answer", m -> !m.answers(), QUORUM, VOTE, LEAD, SERVE, KEEP),
  NO_VOTE("has no vote", MemberFacts::lacksVote, QUORUM, VOTE, LEAD),
  LEFT_BEHIND("lacks values that the passive acceptors have deleted",
      m -> m.log() == Log.LEFT_BEHIND, QUORUM, VOTE, LEAD, SERVE),
  FULL_DISK("has a full disk", m -> m.disk() == Disk.FULL, QUORUM, VOTE, LEAD, SERVE, KEEP),
  HANGING_DISK("has a disk that has been slow for seconds", m -> m.disk() == Disk.HANGING,
      QUORUM, VOTE, LEAD, SERVE, KEEP),
  MACHINE_BEHIND("has a state machine that is behind its log", m -> m.machine() == Machine.BEHIND,
      SERVE),
  KEEPS_FAILING("fails again and again", MemberFacts::keepsFailing, VOTE, LEAD, KEEP),
  DRAINING("is at a host that is drained", MemberFacts::draining, KEEP),
  SLOW_DISK("has a slow disk", m -> m.disk() == Disk.SLOW, VOTE, LEAD),
  BEHIND("has not caught up", m -> m.role().learns() && (m.log() == Log.BEHIND || !m.knowsEra()),
      VOTE, LEAD, SERVE, KEEP),
  OUTVOTED("has another state than a majority", MemberFacts::outvoted, LEAD),
  MACHINE_LAGS("has a state machine that lags",
      m -> m.machine() == Machine.BUSY || m.machine() == Machine.BEHIND, LEAD),
  MACHINE_UNKNOWN("has not said how far its state machine is", m -> m.machine() == Machine.UNKNOWN,
      SERVE);

  enum Duty { QUORUM, VOTE, LEAD, SERVE, KEEP }

  private final String text;
  private final Predicate<MemberFacts> applies;
  private final List<Duty> barred;

  Unfit(String text, Predicate<MemberFacts> applies, Duty... barred) {
    this.text = text;
    this.applies = applies;
    this.barred = List.of(barred);
  }

  boolean bars(Duty duty, MemberFacts member) {
    return barred.contains(duty) && applies.test(member);
  }

  /** Such trouble often ends in a moment, so it is no reason to give up a role. */
  public boolean soonPasses() {
    return this == SLOW_DISK || this == BEHIND;
  }

  /** The rest of a sentence that begins with the name of the member. */
  public String text() {
    return text;
  }

  /** The reasons of several members as one clause. */
  public static String describe(Map<NodeId, Unfit> members) {
    return members.entrySet().stream().map(each -> each.getKey() + " " + each.getValue().text)
        .collect(Collectors.joining(", and "));
  }
}
