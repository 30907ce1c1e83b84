package io.synod.testkit.oracle.ballot;

import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Ballot;
import io.synod.api.model.NodeId;
import io.synod.api.model.Vote;
import io.synod.api.storage.DurableRecord;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.AcceptorHistory;
import io.synod.testkit.oracle.history.BallotHistory;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A stable acceptor answers only for what is on its disk: it sends a 1b after its promise is
 * forced, the acknowledgement of a 1c after the 1c is forced, and a 2b after its votes are forced
 * (or after the instances are chosen without them).
 */
public final class DurableBeforeAnswer extends Oracle {
  private static final int ONE_CS = 128;

  private final BallotHistory ledger;
  private final Map<NodeId, Disk> disks = new TreeMap<>();

  /** Reports to {@code reporter}; must see a message before {@code ledger} does. */
  public DurableBeforeAnswer(ViolationReporter reporter, BallotHistory ledger) {
    super(reporter);
    this.ledger = ledger;
  }

  @Override
  public void started(NodeRun run) {
    disks.put(run.node(), new Disk());
  }

  @Override
  public void recovered(NodeRun run, DurableRecord record) {
    disks.get(run.node()).add(record);
  }

  @Override
  public void forced(NodeRun run, DurableRecord record) {
    disks.get(run.node()).add(record);
  }

  @Override
  public void sentInBallot(NodeRun from, NodeId to, RegisterMessage message) {
    if (!from.stable()) {
      return;
    }
    if (message instanceof RegisterMessage.Accepted accepted) {
      judge(from, accepted);
    } else if (message instanceof RegisterMessage.Promise promise) {
      judgePromise(from, promise.ballot());
    } else if (message instanceof RegisterMessage.BallotStarted ballotStarted) {
      judgeStored(from, ballotStarted.ballot());
    }
  }

  private void judge(NodeRun from, RegisterMessage.Accepted accepted) {
    Disk disk = disks.get(from.node());
    long held = disk.ballot.equals(accepted.ballot()) ? disk.votedUpTo : disk.previousUpTo;
    long claimed = accepted.upTo().number();
    if (disk.ballot.before(accepted.ballot())
        || claimed > Math.max(Math.max(held, disk.decided), ledger.chosenUpTo())) {
      violated(
          from + " sent a 2b of ballot " + accepted.ballot() + " up to " + claimed,
          "its disk holds votes up to " + held + " of ballot " + disk.ballot + " and decisions up"
              + " to " + disk.decided + "; chosen is everything up to " + ledger.chosenUpTo());
    }
  }

  private void judgePromise(NodeRun from, Ballot ballot) {
    Disk disk = disks.get(from.node());
    if (disk.ballot.before(ballot)) {
      violated(
          from + " answered in ballot " + ballot, "the highest ballot on its disk is "
              + disk.ballot);
    }
  }

  private void judgeStored(NodeRun from, Ballot ballot) {
    Disk disk = disks.get(from.node());
    if (!disk.holdsOneC(ballot)) {
      violated(
          from + " said that it stored the 1c of ballot " + ballot,
          "the last 1c's on its disk are those of " + disk.oneCs);
    }
  }

  /** The merged content of the forced records. */
  private static final class Disk {
    private Ballot ballot = Ballot.BOTTOM;
    private final NavigableSet<Ballot> oneCs = new TreeSet<>();
    private long votedUpTo;
    private long previousUpTo;
    private long decided;

    void add(DurableRecord record) {
      Ballot named = AcceptorHistory.ballot(record);
      if (named != null && ballot.before(named)) {
        previousUpTo = Math.max(previousUpTo, votedUpTo);
        votedUpTo = 0;
        ballot = named;
      }
      if (record instanceof DurableRecord.Voted voted) {
        votedUpTo = Math.max(votedUpTo, voted.first().number() + voted.values().size() - 1);
      } else if (record instanceof DurableRecord.StoredPhase1c stored) {
        addOneC(stored.phase1c().ballot());
        votedUpTo = Math.max(votedUpTo, stored.phase1c().windowEnd().number());
      } else if (record instanceof DurableRecord.DecidedUpTo known) {
        decided = Math.max(decided, known.upTo().number());
      } else if (record instanceof DurableRecord.Checkpoint checkpoint) {
        add(checkpoint);
      }
    }

    private void addOneC(Ballot stored) {
      oneCs.add(stored);
      if (oneCs.size() > ONE_CS) {
        oneCs.pollFirst();
      }
    }

    /** Whether that 1c is on the disk, or is so old that it was forgotten here. */
    boolean holdsOneC(Ballot stored) {
      return !oneCs.isEmpty() && (oneCs.contains(stored) || stored.before(oneCs.first()));
    }

    private void add(DurableRecord.Checkpoint checkpoint) {
      decided = Math.max(decided, checkpoint.decided().number());
      checkpoint.phase1c().ifPresent(fact -> addOneC(fact.ballot()));
      for (Vote vote : checkpoint.votes()) {
        if (vote.ballot().equals(ballot)) {
          votedUpTo = Math.max(votedUpTo, vote.instance().number());
        }
      }
    }
  }
}
