package io.synod.replication;

import io.synod.api.message.ReplicationMessage.ForwardRefused;
import io.synod.api.model.Ballot;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.TimerKind;
import io.synod.replication.log.ForwardReceipts;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.read.ReadService;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Sends the commands and reads of this node again when a leader has refused or lost them, without
 * waiting for their retransmission.
 */
final class LeaderRetry {
  private final NodeContext context;
  private final LeaderForwarder forwarder;
  private final ForwardReceipts receipts;
  private final ReadService reads;
  private final Runnable sendAgain;
  /** When a leader has refused entries that were not sent again yet. */
  private OptionalLong refusedNanos = OptionalLong.empty();
  /** The node that has said last that it does not lead, unless it has proposed since. */
  private Optional<NodeId> refusing = Optional.empty();
  private Ballot readyIn = Ballot.BOTTOM;
  private boolean led;

  /** {@code sendAgain} repeats everything that has no answer yet, also the reads. */
  LeaderRetry(NodeContext context, LeaderForwarder forwarder, ForwardReceipts receipts,
      ReadService reads, Runnable sendAgain) {
    this.context = context;
    this.forwarder = forwarder;
    this.receipts = receipts;
    this.reads = reads;
    this.sendAgain = sendAgain;
  }

  /**
   * Tries again soon if the refusing node does not lead. After an overload, the usual
   * retransmission tries again.
   */
  void onRefused(NodeId from, ForwardRefused refused) {
    refusing = refused.overloaded() ? Optional.empty() : Optional.of(from);
    if (!refused.overloaded() && refusedNanos.isEmpty()) {
      refusedNanos = OptionalLong.of(context.clock().nanos());
      retryWhenLost(refusedNanos.getAsLong());
    }
  }

  boolean isRefusedBy(NodeId node) {
    return refusing.filter(node::equals).isPresent();
  }

  private void retryWhenLost(long nanos) {
    TimerKind.POLL.after(context.timers(), Durations.POLL, () -> {
      if (!refusedNanos.equals(OptionalLong.of(nanos))) {
        return;
      }
      if (receipts.areUnderWay(nanos)) {
        retryWhenLost(nanos);
      } else {
        retry();
      }
    });
  }

  private void retry() {
    refusedNanos = OptionalLong.empty();
    sendAgain.run();
  }

  /**
   * Called when the owner of {@code ballot} proposes. A new leader has refused what this node sent
   * during its phase 1, and accepts it now.
   */
  void onProposing(Ballot ballot) {
    if (isRefusedBy(ballot.proposer())) {
      refusing = Optional.empty();
    }
    if (ballot.sameLeader(readyIn) || !forwarder.leader().equals(Optional.of(ballot.proposer()))) {
      return;
    }
    readyIn = ballot;
    if (refusedNanos.isPresent()
        && !context.effects().links().isUnderWay(ballot.proposer(), refusedNanos.getAsLong())) {
      retry();
    } else {
      reads.askAgain();
    }
  }

  /** Called in each turn with whether this node leads. */
  void leads(boolean leads) {
    if (leads && !led) {
      sendAgain.run(); // entries from an earlier ballot of this node are lost
    }
    led = leads;
  }
}
