package io.synod.testkit.oracle.history;

import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Phase1c;
import io.synod.api.storage.DurableRecord;

/**
 * How far the acceptor of a store has come, according to its records. An old copy does harm only
 * when it gives an answer that the store would not have given with all its records.
 */
public final class StoreContent {
  private Ballot promised = Ballot.BOTTOM;
  private Ballot votedIn = Ballot.BOTTOM;
  /** The last instance with a vote in {@link #votedIn}. */
  private long votedUpTo;
  /** The last instance with a vote or a decision. */
  private long reached;
  private long decidedBelow;
  private Era adopted = Era.ZERO;
  private Era active = Era.ZERO;

  public void add(DurableRecord record) {
    Ballot ballot = AcceptorHistory.ballot(record);
    promised = ballot == null ? promised : Ballot.max(promised, ballot);
    if (record instanceof DurableRecord.Voted voted) {
      voted(voted.ballot(), voted.first().number() + voted.values().size() - 1);
    } else if (record instanceof DurableRecord.StoredPhase1c stored) {
      stored(stored.phase1c());
    } else if (record instanceof DurableRecord.Learned learned) {
      reached = Math.max(reached, learned.first().number() + learned.values().size() - 1);
    } else if (record instanceof DurableRecord.Activated activated) {
      active = Era.max(active, activated.era());
    } else if (record instanceof DurableRecord.Checkpoint checkpoint) {
      checkpoint.phase1c().ifPresent(this::stored);
      checkpoint.votes().forEach(vote -> voted(vote.ballot(), vote.instance().number()));
      reached = Math.max(reached, checkpoint.decided().number());
      active = Era.max(active, checkpoint.eras().active());
    }
  }

  private void stored(Phase1c phase1c) {
    voted(phase1c.ballot(), phase1c.windowEnd().number());
    decidedBelow = Math.max(decidedBelow, phase1c.firstUndecided().number());
    adopted = Era.max(adopted, phase1c.era());
  }

  private void voted(Ballot ballot, long upTo) {
    if (votedIn.before(ballot)) {
      votedIn = ballot;
      votedUpTo = upTo;
    } else if (votedIn.equals(ballot)) {
      votedUpTo = Math.max(votedUpTo, upTo);
    }
    reached = Math.max(reached, upTo);
  }

  /** Whether a copy has every promise, vote and decision of this store. */
  public boolean isWithin(StoreContent copy) {
    return !copy.promised.before(promised) && copy.votedIn.equals(votedIn)
        && copy.votedUpTo >= votedUpTo && copy.reached >= reached
        && copy.active.compareTo(active) >= 0;
  }

  /**
   * Whether this store could not have given that answer.
   *
   * @param asked for a 1b, the first instance that its 1a has asked for
   */
  public boolean contradicts(Reply reply, InstanceId asked) {
    if (reply instanceof Promise promise) {
      return !promised.before(promise.ballot()) || asked.number() <= reached
          || promise.decidedBelow().number() < decidedBelow
          || promise.adopted().compareTo(adopted) < 0 || promise.active().compareTo(active) < 0;
    }
    return reply.ballot().before(promised);
  }
}
