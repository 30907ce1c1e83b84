package io.synod.testkit.oracle.ballot;

import io.synod.api.message.RegisterMessage;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.model.NodeId;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.AcceptorStores;
import io.synod.testkit.oracle.history.BallotHistory;
import io.synod.testkit.oracle.history.BallotView;
import java.util.HashMap;
import java.util.Map;

/**
 * An acceptor takes {@code decidedBelow} from the stored 1c: after it has stored a 1c, its 1b's
 * report a {@code decidedBelow} not below the 1c's {@code firstUndecided}. Otherwise a later leader
 * would treat decided instances as free.
 */
public final class DecidedBelowFromPhase1c extends Oracle {
  private final BallotHistory ledger;
  private final Map<AcceptorStores.Speaker, BallotView> highest = new HashMap<>();

  /** Reports to {@code reporter} what {@code ledger} shows. */
  public DecidedBelowFromPhase1c(ViolationReporter reporter, BallotHistory ledger) {
    super(reporter);
    this.ledger = ledger;
  }

  @Override
  public void sentInBallot(NodeRun from, NodeId to, RegisterMessage message) {
    if (message instanceof BallotStarted ballotStarted) {
      BallotView view = ledger.view(ballotStarted.ballot());
      if (view != null) {
        highest.merge(
            ledger.stores().of(from.node(), ballotStarted.incarnation()), view,
            (a, b) -> a.low() >= b.low() ? a : b);
      }
    } else if (message instanceof Promise promise) {
      judge(from, promise);
    }
  }

  private void judge(NodeRun from, Promise promise) {
    BallotView view = highest.get(ledger.stores().of(from.node(), promise.incarnation()));
    if (view != null && promise.decidedBelow().number() < view.low()) {
      violated(
          from + " stored the 1c of ballot " + view.ballot() + " with low " + view.low(),
          "its 1b of ballot " + promise.ballot() + " reports decidedBelow "
              + promise.decidedBelow());
    }
  }
}
