package io.synod.peers.fitness;

import static io.synod.peers.fitness.Unfit.Duty.LEAD;
import static io.synod.peers.fitness.Unfit.Duty.QUORUM;
import static io.synod.peers.fitness.Unfit.Duty.VOTE;

import io.synod.peers.fitness.MemberFacts.Disk;
import io.synod.peers.fitness.MemberFacts.Log;
import java.util.function.Predicate;

/**
 * Why a member is not fit, the worst reason first. A new kind of trouble is a row here, and a fact
 * in {@link MemberFacts}.
 */
public enum Unfit {
  SILENT(QUORUM, "does not answer", m -> !m.answers()),
  NO_VOTE(QUORUM, "has no vote", MemberFacts::lacksVote),
  LEFT_BEHIND(QUORUM, "lacks values that the passive acceptors have deleted",
      m -> m.log() == Log.LEFT_BEHIND),
  FULL_DISK(QUORUM, "has a full disk", m -> m.disk() == Disk.FULL),
  HANGING_DISK(QUORUM, "has a disk that has been slow for seconds", m -> m.disk() == Disk.HANGING),
  KEEPS_FAILING(VOTE, "fails again and again", MemberFacts::keepsFailing),
  SLOW_DISK(VOTE, "has a slow disk", m -> m.disk() == Disk.SLOW),
  BEHIND(VOTE, "has not caught up",
      m -> m.role().learns() && (m.log() == Log.BEHIND || !m.knowsEra())),
  OUTVOTED(LEAD, "has another state than a majority", MemberFacts::outvoted),
  MACHINE_LAGS(LEAD, "has a state machine that lags", MemberFacts::machineLags);

  /** Each duty needs all that those before it need. */
  enum Duty { QUORUM, VOTE, LEAD }

  private final Duty barred;
  private final String text;
  @SuppressWarnings("ImmutableEnumChecker") // pure functions
  private final Predicate<MemberFacts> applies;

  Unfit(Duty barred, String text, Predicate<MemberFacts> applies) {
    this.barred = barred;
    this.text = text;
    this.applies = applies;
  }

  boolean bars(Duty duty, MemberFacts member) {
    return barred.compareTo(duty) <= 0 && applies.test(member);
  }

  /** Such trouble often ends in a moment, so it is no reason to give up a role. */
  public boolean soonPasses() {
    return this == SLOW_DISK || this == BEHIND;
  }

  /** The rest of a sentence that begins with the name of the member. */
  public String text() {
    return text;
  }
}
