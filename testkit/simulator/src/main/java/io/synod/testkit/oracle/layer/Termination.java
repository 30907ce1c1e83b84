package io.synod.testkit.oracle.layer;

import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Ballot;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.reconfig.master.MasterState;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BallotHistory;
import io.synod.testkit.oracle.history.ProposalWatcher;
import java.util.HashMap;
import java.util.Map;

/**
 * Termination of round-based consensus: if propose(k, ·) aborts, a process has proposed with k' ≥
 * k; if it commits, no later propose(k', ·) with k' &lt; k commits. (The end of each run checks
 * that every proposal ends.) A proposal begins with the first 1a or 1c of a ballot.
 */
public final class Termination extends Oracle implements ProposalWatcher {
  private final Map<Ballot, Late> late = new HashMap<>();
  /** The last instance that was proposed. Both maps have the first ballot of a leader as key. */
  private final Map<Ballot, Long> proposedUpTo = new HashMap<>();
  private Ballot begun = Ballot.BOTTOM;
  private Ballot committed = Ballot.BOTTOM;

  /** Reports to {@code reporter} what {@code ledger} shows. */
  public Termination(ViolationReporter reporter, BallotHistory ledger) {
    super(reporter);
    ledger.watch(this);
  }

  @Override
  public void sentInBallot(NodeRun from, NodeId to, RegisterMessage message) {
    if (message instanceof RegisterMessage.Prepare prepare) {
      begun = Ballot.max(begun, prepare.ballot());
    } else if (message instanceof RegisterMessage.StartBallot startBallot) {
      begun = Ballot.max(begun, startBallot.ballot());
    }
  }

  /** With a master, a ballot begins when it is registered. */
  @Override
  public void master(MasterState state) {
    begun = Ballot.max(begun, state.highest());
  }

  @Override
  public void proposed(Ballot ballot, long instance, Value value) {
    // A 1c repeats the proposals of the ballot before, whose votes may still decide them.
    Ballot first = firstOf(ballot);
    if (instance > proposedUpTo.getOrDefault(first, 0L)) {
      proposedUpTo.put(first, instance);
      if (ballot.before(committed)) {
        late.putIfAbsent(first, new Late(instance, committed));
      }
    }
  }

  private static Ballot firstOf(Ballot ballot) {
    return new Ballot(ballot.n(), ballot.proposer(), 0);
  }

  @Override
  public void layer(NodeRun run, LayerEvent event) {
    if (event instanceof LayerEvent.Deposed deposed) {
      judge(run, deposed.ballot());
    } else if (event instanceof LayerEvent.Decided decided) {
      judge(run, decided);
      committed = Ballot.max(committed, decided.ballot());
    }
  }

  /** Later ballots in place of the same leader do not count: they belong to the same proposal. */
  private void judge(NodeRun run, Ballot aborted) {
    boolean own = begun.n() == aborted.n() && begun.proposer().equals(aborted.proposer());
    if (own || begun.before(aborted)) {
      violated(
          "propose of " + run + " in ballot " + aborted + " aborted",
          "no process has begun a higher ballot than " + begun);
    }
  }

  private void judge(NodeRun run, LayerEvent.Decided decided) {
    if (decided.ballot() == committed || !decided.ballot().before(committed)) {
      return;
    }
    Late first = late.get(firstOf(decided.ballot()));
    if (first != null && first.instance <= decided.instance().number()) {
      violated(
          "a proposal of ballot " + first.committed + " had committed before ballot "
              + decided.ballot() + " proposed at instance " + first.instance,
          run + " saw the latter commit at instance " + decided.instance());
    }
  }

  /** The first instance that a ballot proposed after a higher ballot had committed. */
  private record Late(long instance, Ballot committed) {}
}
