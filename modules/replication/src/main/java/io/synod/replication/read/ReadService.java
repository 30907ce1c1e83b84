package io.synod.replication.read;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.message.ReplicationMessage.LeaseReadIndex;
import io.synod.api.message.ReplicationMessage.ReadIndex;
import io.synod.api.message.ReplicationMessage.ReadIndexReply;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.ReplicatedStateMachine.Reader;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.session.PendingCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * Reads without a log entry (Lampson's read optimisation). A linearizable read needs an index from
 * the leader that covers everything acknowledged before the read began; a quorum or the leader's
 * lease confirms it. The node answers when it has applied the log up to that index. The two modes
 * never share an index, so that a read that a quorum confirms does not depend on a clock.
 */
public final class ReadService {
  static final long NOT_LEADING = -1;

  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final ReadIndexRequests confirmed;
  private final ReadIndexRequests leased;
  private final IndexedReads indexed;
  private final FirstReads first;

  /** The {@link FirstReads} of a leader wait while {@code holdsFirstReads}. */
  public ReadService(
      NodeContext context, TotalOrderBroadcast broadcast, QueryExecutor queryExecutor,
      LeaderForwarder forwarder, PendingCommands.RetransmissionFactory retransmissions,
      BooleanSupplier holdsFirstReads) {
    this.context = context;
    this.broadcast = broadcast;
    this.indexed = new IndexedReads(context.timers(), queryExecutor);
    this.first = new FirstReads(context, broadcast, holdsFirstReads);
    // A late answer to a request from before a restart must not match a request of this start.
    long last = context.random().nextLong() >>> 2;
    PrimitiveIterator.OfLong numbers = LongStream.iterate(last + 1, n -> n + 1).iterator();
    this.confirmed = new ReadIndexRequests(
        context, broadcast, forwarder,
        new ReadIndexRequests.IndexSource(this::index, ReadIndex::new),
        numbers, indexed, retransmissions);
    this.leased = new ReadIndexRequests(
        context, broadcast, forwarder,
        new ReadIndexRequests.IndexSource(this::indexUnderLease, LeaseReadIndex::new),
        numbers, indexed, retransmissions);
  }

  private void index(LongConsumer receiver) {
    broadcast.readIndex(index -> first.pass(index, receiver));
  }

  private void indexUnderLease(LongConsumer receiver) {
    broadcast.readIndexUnderLease(index -> first.pass(index, receiver));
  }

  public void read(
      ReadMode mode, InstanceId minIndex, byte[] query, long deadlineNanos,
      Reader then) {
    WaitingRead read = new WaitingRead(minIndex.number(), query, deadlineNanos, then);
    switch (mode) {
      case LINEARIZABLE -> confirmed.add(read);
      case LEASE -> leased.add(read);
      case STALE -> indexed.add(read);
    }
  }

  public void endOfTurn() {
    first.endOfTurn();
    confirmed.endOfTurn();
    leased.endOfTurn();
  }

  /** The request numbers of both modes are different, so an answer matches only its own request. */
  public void onReply(ReadIndexReply reply) {
    confirmed.onIndex(reply.request(), reply.index().number());
    leased.onIndex(reply.request(), reply.index().number());
  }

  /**
   * Another node needs an index. If this node does not lead, it sends no answer, and the other node
   * asks again.
   */
  public void onRequest(NodeId from, ReadIndex request) {
    index(answerTo(from, request.request()));
  }

  /** Another node needs an index, for which this node's lease is enough. */
  public void onRequest(NodeId from, LeaseReadIndex request) {
    indexUnderLease(answerTo(from, request.request()));
  }

  private LongConsumer answerTo(NodeId from, long request) {
    return index -> {
      if (index != NOT_LEADING) {
        context.effects().sendNow(from, new ReadIndexReply(request, InstanceId.of(index)));
      }
    };
  }

  public void askAgain() {
    confirmed.askAgain();
    leased.askAgain();
  }

  public void onApplied() {
    confirmed.onApplied();
    leased.onApplied();
    indexed.onApplied();
  }

  /** Called many times a second. */
  public void watchProgress() {
    confirmed.watchProgress();
    leased.watchProgress();
  }

  /** This node applies no log, so that it would never answer. */
  public void forgetProgress() {
    confirmed.stall().end();
    leased.stall().end();
  }

  /** For how long the reads of a mode have had no index that is applied here. */
  public long stalledNanos() {
    return Math.max(confirmed.stall().nanos(), leased.stall().nanos());
  }

  public void expireDeadlines(long now) {
    List<WaitingRead> late = new ArrayList<>();
    indexed.takeLateBlocked(now, late);
    late.forEach(read -> read.then().accept(new ReadOutcome.Unavailable(
        "answers to earlier requests were not taken in time: read them, or ask for less at once")));
    late.clear();
    indexed.expireDeadlines(now);
    confirmed.takeLate(now, late);
    leased.takeLate(now, late);
    late.forEach(read -> read.then().accept(new ReadOutcome.Unavailable(IndexedReads.NO_QUORUM)));
  }

  public boolean isAnyWaiting() {
    return confirmed.isAnyWaiting() || leased.isAnyWaiting() || indexed.isAnyWaiting();
  }
}
