package io.synod.reconfig.master;

import io.synod.api.MayGrow;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;

/**
 * The commands of a leader to the master. Each may be repeated without harm. Later releases may add
 * kinds.
 */
@MayGrow
public sealed interface MasterCommand {
  /** A new leader is about to begin phase 1 in this ballot (newBallot of the paper). */
  record Register(Ballot ballot) implements MasterCommand {}

  /**
   * The leader whose next ballot is {@code ballot} requests the era after {@code expected}. Takes
   * effect if {@code expected} is the last era and no higher ballot is registered.
   */
  record Make(Era expected, Ballot ballot, Configuration configuration)
      implements MasterCommand {}

  /** The era is active, so leaders need not read earlier eras any more. */
  record Complete(Era era) implements MasterCommand {}
}
