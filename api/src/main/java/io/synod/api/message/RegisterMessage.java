package io.synod.api.message;

import io.synod.api.MayGrow;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Messages of the round-based register (Deconstructing Paxos, figures 5 and 12), with Lamport's
 * names. The promise of a ballot applies to all instances.
 * <pre>
 * proposer --- Prepare 1a ---------&gt; acceptor --- Promise 1b | Nack ----------&gt;
 * proposer --- StartBallot 1c -----&gt; acceptor --- BallotStarted | Nack -------&gt;
 * proposer --- Accept 2a ----------&gt; acceptor --- Accepted 2b | Nack ---------&gt;
 * proposer --- ConfirmLeadership --&gt; acceptor --- LeadershipConfirmed | Nack -&gt;
 * proposer --- RequestReadLease ---&gt; acceptor --- ReadLeaseGranted | Nack ----&gt;
 * </pre>
 *
 * <p>Later releases may add kinds.
 */
@MayGrow
public sealed interface RegisterMessage extends Message {
  /** The ballot that the message belongs to. */
  Ballot ballot();

  /** A request of a proposer to an acceptor. Later releases may add kinds. */
  @MayGrow
  sealed interface Request extends RegisterMessage {}

  /** The answer of an acceptor. Later releases may add kinds. */
  @MayGrow
  sealed interface Reply extends RegisterMessage {
    /** The store that answers; quorums count pairs (id, incarnation). */
    Incarnation incarnation();
  }

  /** 1a, READ: asks for a promise of {@code ballot} and all votes at instances ≥ from. */
  record Prepare(Ballot ballot, Era era, InstanceId from) implements Request {}

  /**
   * 1b, ackREAD: the acceptor will not vote in a lower ballot, and reports its votes. All of it is
   * on disk before the message is sent.
   *
   * @param firstStore whether the store is known to be the first under its id
   * @param firstVote the acceptor has no votes below this instance any more; all is decided
   *     there
   * @param decidedBelow everything below this instance is known to be decided
   * @param active the highest era known to be active
   * @param adopted the highest era of a stored 1c
   * @param configurations the known configurations of the eras above the one asked in
   * @param votes all votes at instances ≥ max(from, firstVote), in order of instances
   */
  record Promise(
      Ballot ballot, Incarnation incarnation, boolean firstStore, InstanceId firstVote,
      InstanceId decidedBelow, Era active, Era adopted, Map<Era, Configuration> configurations,
      List<Vote> votes) implements Reply {
    /** Copies the votes, and the configurations in the order of eras. */
    public Promise {
      configurations = Collections.unmodifiableMap(new TreeMap<>(configurations));
      votes = List.copyOf(votes);
    }

    @Override
    public long payloadBytes() {
      return Payloads.of(votes, vote -> vote.value().size());
    }
  }

  /**
   * 1c: says which values are safe in this ballot; the acceptor stores it. With {@code votesToAll},
   * the 2b's of this ballot go to all its acceptors. Each of them counts the votes, and may know a
   * decision before the proposer does.
   */
  record StartBallot(Phase1c phase1c, boolean votesToAll) implements Request {
    /** A 1c of a ballot whose 2b's go to the proposer only. */
    public StartBallot(Phase1c phase1c) {
      this(phase1c, false);
    }

    @Override
    public Ballot ballot() {
      return phase1c.ballot();
    }

    @Override
    public long payloadBytes() {
      return Payloads.of(phase1c.safeValues());
    }
  }

  /**
   * The acceptor has on disk the 1c of this ballot with its votes, and the decided prefix up to
   * {@code durablePrefix}.
   */
  record BallotStarted(Ballot ballot, Incarnation incarnation, InstanceId durablePrefix)
      implements Reply {}

  /**
   * 2a, WRITE, for the consecutive instances that start at {@code first}. It also carries the
   * decisions so far: everything ≤ {@code decided} is chosen.
   */
  record Accept(Ballot ballot, InstanceId first, List<Value> values, InstanceId decided)
      implements Request {
    /** Copies the list; refuses an empty one. */
    public Accept {
      values = List.copyOf(values);
      if (values.isEmpty()) {
        throw new IllegalArgumentException("a 2a without a value");
      }
    }

    /** The last of these instances. */
    public InstanceId last() {
      return first.plus(values.size() - 1L);
    }

    @Override
    public long payloadBytes() {
      return Payloads.of(values);
    }
  }

  /**
   * A 2a on its way along a chain of acceptors. The receiving node passes it on to the first of
   * {@code onward}, and gives its acceptor the 2a as a request of the proposer.
   */
  record RelayedAccept(Accept accept, List<NodeId> onward) implements RegisterMessage {
    /** Copies the list, which is empty for the last acceptor. */
    public RelayedAccept {
      onward = List.copyOf(onward);
    }

    @Override
    public Ballot ballot() {
      return accept.ballot();
    }

    @Override
    public long payloadBytes() {
      return accept.payloadBytes();
    }
  }

  /**
   * 2b, ackWRITE, cumulative: for every instance from the 1c's {@code firstUndecided} to
   * {@code upTo}, this acceptor's vote in {@code ballot} is on disk, or the instance is decided and
   * its value stored.
   */
  record Accepted(Ballot ballot, Incarnation incarnation, InstanceId upTo) implements Reply {}

  /**
   * Asks whether {@code ballot} is still the highest promised one; the answer repeats
   * {@code round}.
   */
  record ConfirmLeadership(Ballot ballot, long round) implements Request {}

  /** When this message was sent, the acceptor had promised nothing above {@code ballot}. */
  record LeadershipConfirmed(Ballot ballot, Incarnation incarnation, long round) implements Reply {}

  /**
   * Asks the acceptor to answer no 1a and no 1c of any other proposer for {@code nanos}, measured
   * on its own clock from the receipt on. The answer repeats {@code number}.
   */
  record RequestReadLease(Ballot ballot, long number, long nanos) implements Request {}

  /** The lease is granted: {@code ballot} is the highest promised one, and its 1c is on disk. */
  record ReadLeaseGranted(Ballot ballot, Incarnation incarnation, long number) implements Reply {}

  /**
   * nackREAD and nackWRITE: refuses {@code ballot}, because the acceptor has promised the higher
   * ballot {@code promised}. If both are equal, the acceptor refuses a 1a, because the 1c of this
   * ballot is already stored.
   */
  record Nack(Ballot ballot, Incarnation incarnation, Ballot promised) implements Reply {}
}
