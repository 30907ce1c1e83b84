package io.synod.testkit.oracle.layer;

import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.register.Phase1Outcome;
import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.RegisterHistory;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Read-write-commit: if read(k) or write(k, ·) commits, no later operation with k' &lt; k commits,
 * and no later read(k) either. "Later" means invoked after the commit. Writes are checked for each
 * instance separately, because one ballot writes many of them.
 *
 * <p>Two reads are ordered only if any two read quorums intersect. If read quorums intersect only
 * write quorums (read one, write all), a read is compared only with writes, and not with those of
 * later eras, because a master makes these without the acceptors that the read asks. The result of
 * such a read cannot be written, because a write needs all acceptors of its own era.
 */
public final class ReadWriteCommit extends Oracle {
  private final RegisterHistory ledger;
  private final Predicate<Era> readsMeet;
  private final Map<NodeId, Under> reads = new HashMap<>();
  private final Map<NodeId, Under> writes = new HashMap<>();

  /** Reports to {@code reporter}; must see an event before {@code ledger} does. */
  public ReadWriteCommit(
      ViolationReporter reporter, RegisterHistory ledger, Predicate<Era> readsMeet) {
    super(reporter);
    this.ledger = ledger;
    this.readsMeet = readsMeet;
  }

  @Override
  public void layer(NodeRun run, LayerEvent event) {
    if (event instanceof LayerEvent.ReadInvoked read) {
      boolean meet = readsMeet.test(read.era());
      Ballot before = meet ? ledger.committed() : ledger.committedWrite(read.era());
      if (!meet && !ledger.committed().before(read.ballot())) {
        exempted(Exemption.DISJOINT_READS);
      }
      reads.put(run.node(), new Under(read.ballot(), before, 0));
    } else if (event instanceof LayerEvent.WriteInvoked write) {
      invoked(run, write);
    } else if (event instanceof LayerEvent.WriteCommitted done) {
      judge(run, done);
    } else if (event instanceof LayerEvent.ReadReturned read
        && read.outcome() instanceof Phase1Outcome.Committed done) {
      judge(run, done.ballot());
    }
  }

  /**
   * Notes the first write of a ballot that was invoked after an operation of a higher ballot had
   * committed.
   */
  private void invoked(NodeRun run, LayerEvent.WriteInvoked write) {
    if (!write.ballot().before(ledger.committed())) {
      return;
    }
    Under known = writes.get(run.node());
    if (known == null || !known.ballot.equals(write.ballot())) {
      writes.put(
          run.node(), new Under(write.ballot(), ledger.committed(), write.first().number()));
    }
  }

  private void judge(NodeRun run, LayerEvent.WriteCommitted done) {
    Under under = writes.get(run.node());
    if (under != null && under.ballot.equals(done.ballot())
        && done.upTo().number() >= under.first) {
      violated(
          "an operation in ballot " + under.committed + " had committed before " + run
              + " invoked write(" + done.ballot() + ") at instance " + under.first,
          "that write committed");
    }
  }

  private void judge(NodeRun run, Ballot ballot) {
    Under under = reads.get(run.node());
    if (under != null && under.ballot.equals(ballot) && !under.committed.before(ballot)) {
      violated(
          "an operation in ballot " + under.committed + " had committed before " + run
              + " invoked read(" + ballot + ")",
          "that read committed");
    }
  }

  /** An operation, and the highest ballot that had committed when it was invoked. */
  private record Under(Ballot ballot, Ballot committed, long first) {}
}
