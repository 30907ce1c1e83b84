package io.synod.api.message;

import io.synod.api.MayGrow;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.DiskState;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import java.util.List;
import java.util.Optional;

/**
 * Messages with which nodes tell each other the active era, and ask the leader for the next one.
 * <pre>
 * node that knows the active era --- ConfigurationActive --&gt; node that does not know it yet
 * asked node --- RequestReconfiguration --&gt; leader --- ReconfigurationProgress --&gt; (repeated
 * until the outcome is known)
 * leader     --- ChangeSignal READY --&gt; asked node --- PROPOSE or CANCELLED --&gt; leader
 * any node   --- ChangeSignal CANCEL -&gt; asked node --- CANCELLED or TOO_LATE -&gt;
 * any node   --- InspectMaster --&gt; member --- MasterInspected --&gt;
 * any node   --- InspectConfiguration --&gt; member --- ConfigurationInspected --&gt;
 * any node   --- Notice --&gt; all members (repeated while there is something to report)
 * </pre>
 *
 * <p>The asked node is the one that received the request of an operator or a program.
 *
 * <p>Later releases may add kinds.
 */
@MayGrow
public sealed interface ReconfigMessage extends Message {
  /**
   * Era {@code era} is active: a write quorum of it has stored a 1c and holds everything below it.
   */
  record ConfigurationActive(Era era, Configuration configuration) implements ReconfigMessage {}

  /**
   * Asks for a change that follows {@code expected}; repeated until its outcome is known.
   *
   * @param number identifies the request among those of one sender
   */
  record RequestReconfiguration(long number, Era expected, Configuration wanted)
      implements ReconfigMessage {}

  /**
   * Asks whether the receiver can use the configuration master. Needs log format 3.
   *
   * @param registered the highest ballot that it must find there; {@link Ballot#BOTTOM} for any
   */
  record InspectMaster(long number, Ballot registered) implements ReconfigMessage {}

  /** Answers the question with that number: why the sender cannot; empty if it can. */
  record MasterInspected(long number, String trouble) implements ReconfigMessage {}

  /** Asks whether the receiver could run {@code wanted} next. Needs log format 4. */
  record InspectConfiguration(long number, Configuration before, Configuration wanted)
      implements ReconfigMessage {}

  /**
   * Answers the question with that number.
   *
   * @param trouble why the sender could not; empty if it could
   * @param quorums a fingerprint of the quorums that its plugin makes, if it could
   */
  record ConfigurationInspected(long number, String trouble, long quorums)
      implements ReconfigMessage {}

  /** A signal about the change that a node requested under that number. */
  record ChangeSignal(long number, Signal signal) implements ReconfigMessage {}

  /** The meaning of a {@link ChangeSignal}. Later releases may add kinds. */
  @MayGrow
  enum Signal {
    /** From the leader: all is prepared; is the change still wanted? */
    READY,
    /** To the leader: yes, and the change can no longer be cancelled. */
    PROPOSE,
    /** From any node: an operator or a program wants to cancel the change. */
    CANCEL,
    /** The change will not be proposed. */
    CANCELLED,
    /** The change may have been proposed already, or it has ended. */
    TOO_LATE
  }

  /**
   * What the other members should know about the sender for the next seconds.
   *
   * @param withoutVote it is an acceptor or a proposer, but its store may neither vote nor lead
   * @param disk the state of its disk
   * @param changes the pending changes that were requested at the sender
   */
  record Notice(boolean withoutVote, DiskState disk, List<PendingChange> changes)
      implements ReconfigMessage {
    /** Copies the list. */
    public Notice {
      changes = List.copyOf(changes);
    }
  }

  /** A change that was requested at a node, and a text that says what it waits for. */
  record PendingChange(long number, String what) {}

  /** The current step of the change, as a text, and the outcome once it is known. */
  record ReconfigurationProgress(long number, String step, Optional<ChangeOutcome> outcome)
      implements ReconfigMessage {}
}
