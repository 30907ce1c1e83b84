package io.synod.testkit.oracle.layer;

import io.synod.api.model.Ballot;
import io.synod.api.register.Phase1Outcome;
import io.synod.testkit.oracle.LayerEvent;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.RegisterHistory;

/**
 * Read-write-abort: if read(k) or write(k, ·) aborts, some operation with k' ≥ k was invoked. Here
 * k' &gt; k, because a ballot belongs to one process, which uses it once. The abort names k', and a
 * process cannot know a ballot in which nothing was invoked.
 */
public final class ReadWriteAbort extends Oracle {
  private final RegisterHistory ledger;

  /** Reports to {@code reporter}; must see an event before {@code ledger} does. */
  public ReadWriteAbort(ViolationReporter reporter, RegisterHistory ledger) {
    super(reporter);
    this.ledger = ledger;
  }

  @Override
  public void layer(NodeRun run, LayerEvent event) {
    if (event instanceof LayerEvent.WriteAborted aborted) {
      judge(run, "write", aborted.ballot(), aborted.higher());
    } else if (event instanceof LayerEvent.ReadReturned read
        && read.outcome() instanceof Phase1Outcome.Aborted aborted) {
      judge(run, "read", aborted.ballot(), aborted.higher());
    }
  }

  private void judge(NodeRun run, String operation, Ballot ballot, Ballot higher) {
    if (!ballot.before(higher)) {
      violated(
          operation + " of " + run + " in ballot " + ballot + " aborted",
          "the ballot named as the reason is " + higher + ", which is not higher");
    } else if (ledger.invoked().before(higher)) {
      violated(
          operation + " of " + run + " in ballot " + ballot + " aborted because of " + higher,
          "nothing was invoked above ballot " + ledger.invoked());
    }
  }
}
