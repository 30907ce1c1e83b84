package io.synod.replication.verify;

import io.synod.api.message.ReplicationMessage.RequestResults;
import io.synod.api.message.ReplicationMessage.ResultList;
import io.synod.api.message.ReplicationMessage.ResultSum;
import io.synod.api.message.ReplicationMessage.ResultsMessage;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Durations;
import io.synod.replication.apply.ResultHashes;
import java.util.Optional;

/**
 * Compares all results that this replica and one peer still keep, up to the last one that this
 * replica had at first. The regular sums do not reach a node that is no member, and cover only what
 * both have applied since their starts. Loop thread only.
 */
final class ResultAudit {
  /** A peer that reports for so long without an answer compares no results. */
  private static final long UNANSWERED_NANOS = Durations.WATCH;

  private final NodeContext context;
  private final FailureDetector detector;
  private final ResultHashes own;
  private final NodeId peer;
  private final InstanceId target;
  private InstanceId compared;
  private InstanceId appliedThere = InstanceId.NONE;
  private Optional<PeerResults> sums = Optional.empty();
  private boolean differs;
  private long askedAt;
  private long answeredAt;

  ResultAudit(NodeContext context, FailureDetector detector, ResultHashes own, NodeId peer) {
    this.context = context;
    this.detector = detector;
    this.own = own;
    this.peer = peer;
    this.target = own.last();
    this.compared = own.forgotten();
    this.answeredAt = context.clock().nanos();
    ask();
  }

  /** Without an end, the question claims no difference, and so has no states compared. */
  private void ask() {
    askedAt = context.clock().nanos();
    context.effects().sendNow(peer, new RequestResults(compared, InstanceId.NONE));
  }

  /** Repeats the question if that is due. */
  boolean isDone() {
    long now = context.clock().nanos();
    if (differs || sums.isPresent() && !compared.before(target)) {
      return true;
    } else if (detector.hasReportedSince(peer, now - answeredAt - UNANSWERED_NANOS)) {
      context.log().warn(peer + " may get a vote without a comparison of results: it sends none");
      return true;
    } else if (now - askedAt >= Durations.RESEND) {
      ask();
    }
    return false;
  }

  boolean differs() {
    return differs;
  }

  void onMessage(ResultsMessage message) {
    if (message instanceof ResultSum sum) {
      appliedThere = sum.upTo();
      sums = sums.filter(known -> known.isContinuedBy(sum))
          .or(() -> Optional.of(new PeerResults(own, sum)));
      sums.get().add(sum);
      differs |= sums.get().difference().isPresent();
    } else if (message instanceof ResultList list && !list.after().before(compared)) {
      if (sums.isPresent() || !list.instances().isEmpty()) { // earlier releases may send no sum
        answeredAt = context.clock().nanos();
      }
      differs |= list.instances().stream().anyMatch(one -> own.differenceTo(one).isPresent());
      compared = list.instances().stream().map(ResultList.Hashes::instance)
          .reduce(InstanceId::max).orElse(InstanceId.max(compared, appliedThere));
      if (!differs && !list.instances().isEmpty() && compared.before(target)) {
        ask();
      }
    }
  }
}
