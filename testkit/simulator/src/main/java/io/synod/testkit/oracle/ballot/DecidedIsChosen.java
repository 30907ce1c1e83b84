package io.synod.testkit.oracle.ballot;

import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Oracle;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.history.BallotHistory;

/**
 * No message claims more than is chosen. Watermarks of decisions and snapshots never exceed the
 * instances for which write quorums have voted, and decisions sent to a peer are the chosen values.
 */
public final class DecidedIsChosen extends Oracle {
  private final BallotHistory ledger;

  /** Reports to {@code reporter}, comparing with {@code ledger}. */
  public DecidedIsChosen(ViolationReporter reporter, BallotHistory ledger) {
    super(reporter);
    this.ledger = ledger;
  }

  @Override
  public void sent(NodeRun from, NodeId to, Message message) {
    InstanceId claimed = claimed(message);
    if (claimed != null && !ledger.isChosen(claimed)) {
      violated(
          from + " claimed in " + message.getClass().getSimpleName() + " that all up to " + claimed
              + " is decided",
          "write quorums have voted only up to " + ledger.chosenUpTo());
    }
    if (message instanceof BroadcastMessage.Decisions decisions) {
      compare(from, decisions);
    }
  }

  @Override
  public void delivered(NodeRun run, InstanceId instance, Value value) {
    compare(run, instance.number(), value);
  }

  @Override
  public void restored(NodeRun run, InstanceId last) {
    judgeSnapshot(run, "restored", last);
  }

  @Override
  public void installed(NodeRun run, InstanceId last) {
    judgeSnapshot(run, "installed", last);
  }

  private void judgeSnapshot(NodeRun run, String how, InstanceId last) {
    if (!ledger.isChosen(last)) {
      violated(
          run + " " + how + " a snapshot as of " + last,
          "write quorums have voted only up to " + ledger.chosenUpTo());
    }
  }

  private static InstanceId claimed(Message message) {
    if (message instanceof RegisterMessage.Accept accept) {
      return accept.decided();
    } else if (message instanceof RegisterMessage.RelayedAccept relayed) {
      return relayed.accept().decided();
    } else if (message instanceof BroadcastMessage.Decided decided) {
      return decided.upTo();
    } else if (message instanceof BroadcastMessage.NodeProgress progress) {
      return progress.decided();
    } else if (message instanceof BroadcastMessage.Decisions decisions) {
      return decisions.decided();
    } else if (message instanceof BroadcastMessage.SnapshotOffer offer) {
      return offer.last();
    } else if (message instanceof RegisterMessage.Promise promise) {
      return promise.decidedBelow().equals(InstanceId.NONE) ? null
          : promise.decidedBelow().plus(-1);
    }
    return null;
  }

  private void compare(NodeRun from, BroadcastMessage.Decisions decisions) {
    for (int i = 0; i < decisions.values().size(); i++) {
      compare(from, decisions.first().number() + i, decisions.values().get(i));
    }
  }

  private void compare(NodeRun run, long instance, Value value) {
    Value chosen = ledger.chosen(instance);
    if (chosen == null) {
      if (instance > ledger.chosenUpTo()) {
        violated(
            run + " decided " + value + " at instance " + instance,
            "write quorums have voted only up to " + ledger.chosenUpTo());
      }
    } else if (chosen != value && !chosen.equals(value)) {
      violated(
          chosen + " was chosen at instance " + instance,
          run + " decided " + value + " there");
    }
  }
}
