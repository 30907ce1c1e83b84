package io.synod.replication.session;

import io.synod.api.replication.Outcome;
import io.synod.api.replication.Outcome.Rejected.Reason;
import io.synod.replication.limits.ReplicationSettings;

/** The outcome of an entry that stands for a command which the log has not taken. */
public final class TooLarge {
  /** The log words a withdrawal like this. */
  private static final Outcome WITHDRAWN = withLimit(0);

  private TooLarge() {}

  /** Sessions store it, so all releases must word it alike. */
  public static Outcome withLimit(long bytes) {
    return new Outcome.Rejected(Reason.TOO_LARGE, "the leader accepts commands of up to " + bytes
        + " bytes: give " + ReplicationSettings.MAX_COMMAND.key() + " the same value on all nodes");
  }

  /** Replaces the outcome of a withdrawal by the reason that this node had for it. */
  static Outcome explained(Outcome outcome, Outcome reason) {
    return WITHDRAWN.equals(outcome) ? reason : outcome;
  }
}
