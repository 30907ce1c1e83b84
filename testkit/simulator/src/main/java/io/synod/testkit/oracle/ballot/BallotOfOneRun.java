package io.synod.testkit.oracle.ballot;

import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Ballot;
import io.synod.api.model.NodeId;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import java.util.HashMap;
import java.util.Map;

/**
 * A ballot has one owner: after a restart, a process must not continue a ballot in which it has
 * already sent messages to others. It knows neither what was promised in that ballot nor what it
 * proposed.
 */
public final class BallotOfOneRun extends Oracle {
  private final Map<Ballot, Integer> runs = new HashMap<>();
  private Ballot last = Ballot.BOTTOM;
  private int lastRun;

  /** Reports to {@code reporter}. */
  public BallotOfOneRun(ViolationReporter reporter) {
    super(reporter);
  }

  @Override
  public void sentInBallot(NodeRun from, NodeId to, RegisterMessage message) {
    if (message instanceof RegisterMessage.Request request && !to.equals(from.node())
        && (last != request.ballot() || lastRun != from.number())) {
      last = request.ballot();
      lastRun = from.number();
      judge(from, request);
    }
  }

  private void judge(NodeRun from, RegisterMessage.Request request) {
    Integer owner = runs.putIfAbsent(request.ballot(), from.number());
    if (owner != null && owner != from.number()) {
      violated(
          from.node() + " (start " + owner + ") had used ballot " + request.ballot(),
          from + " then sent " + request.getClass().getSimpleName() + " in it");
    }
  }
}
