package io.synod.api.consensus;

import io.synod.api.event.ConsensusEvent;
import io.synod.api.event.RegisterEvent;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Round-based consensus (Deconstructing Paxos §3.2; figures 6 and 21) for the consecutive instances
 * of a log. The classic mode reads and writes for every proposal. The fast mode reads once, and
 * then only writes while no higher ballot is seen.
 * {@link io.synod.api.broadcast.TotalOrderBroadcast} calls it. Loop thread only.
 */
public interface RoundBasedConsensus {
  /** The state of the proposer. */
  enum Status {
    /** Not proposing. */
    IDLE,
    /** Runs phase 1, or learns the decisions that it must know before it may propose. */
    PREPARING,
    /** May propose. */
    READY
  }

  /** Sets the receiver of the events, once, before any other call. */
  void onEvent(Consumer<ConsensusEvent> receiver);

  /** Handles an event of the register. */
  void handle(RegisterEvent event);

  /**
   * Starts to lead with a ballot above all seen ones; {@code undecided} is the first instance to
   * decide. No earlier store of this node may have used the ballot; {@link AbstractConsensus}
   * ensures that.
   */
  void lead(InstanceId undecided);

  /** Stops proposing; values that are already proposed may still be decided. */
  void resign();

  /** The current state. */
  Status status();

  /** propose(k, v) at the next free instance. Only while READY. */
  void propose(Value value);

  /**
   * Asks the master to make the next era, if eras are not decided in the log. Once the era is
   * decided, the proposer continues in it with its next ballot; otherwise it is deposed. Only while
   * READY.
   */
  void reconfigureThroughMaster(Reconfigure change);

  /**
   * Whether {@code next} may be proposed in the log although the era of this proposer's ballot is
   * not active ({@link io.synod.api.register.RoundBasedRegister#isHandedOverTo}). False unless
   * READY.
   */
  default boolean mayReplacePendingEra(Configuration next) {
    return false;
  }

  /**
   * Whether this leader may run phase 1 again, which can put values of earlier leaders before those
   * proposed here. True is always safe, and may cost a new leader some empty instances. Only while
   * READY.
   */
  default boolean mayReadAgain() {
    return true;
  }

  /** The era of this proposer's ballot. Only while READY. */
  Era era();

  /** How many proposals are not decided yet. */
  int inFlight();

  /** The size of these proposals. */
  long inFlightBytes();

  /**
   * Sends the messages of this turn; true if new proposals went out, which also carry the
   * decisions.
   */
  boolean flush();

  /** This proposer's ballot, unless it is idle. */
  Optional<Ballot> ballot();

  /**
   * Another node used this ballot. If it is higher, this proposer stops leading, and its next
   * ballot will be higher still.
   */
  void onBallotSeen(Ballot seen);

  /** All instances ≤ upTo are decided, no matter how this node learned that. */
  void onDecided(InstanceId upTo);

  /**
   * Continues what waited until the layers above know a decision or an active configuration that
   * this proposer has reported.
   */
  void resume();

  /**
   * Confirms with a quorum that this proposer's ballot is still the highest. Returns the number of
   * the request; {@link ConsensusEvent.LeadershipConfirmed} reports this number or a later one,
   * unless the proposer is deposed. Only while READY. After the proposer has written a change that
   * ends its era, a read quorum of that era is not enough.
   */
  long confirm();

  /**
   * Whether a lease, measured on this node's clock, prevents every other proposer from leading now.
   * Also requests or renews the lease when that is due. The lease does not say that earlier
   * proposals are decided. False unless READY.
   */
  boolean holdsLease();
}
