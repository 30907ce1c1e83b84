package io.synod.replication.read;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.retransmission.Retransmission;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.limits.StallWatch;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.session.PendingCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;

/**
 * The reads of one mode that need an index from the leader. Reads that arrive while a request is
 * running share the next request. A request is repeated until it is answered.
 */
final class ReadIndexRequests {
  private static final long NOT_LEADING = -1;
  private static final long NO_INDEX = -1;
  /** Stands for a read that only wants to see its index. */
  private static final byte[] PROBE = {};

  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final LeaderForwarder forwarder;
  private final IndexSource source;
  private final PrimitiveIterator.OfLong numbers;
  private final IndexedReads indexed;
  private final Retransmission resend;
  /**
   * The reads that wait for the next request, and those that wait for the answer to the last one.
   */
  private List<WaitingRead> fresh = new ArrayList<>();
  private List<WaitingRead> asked = new ArrayList<>();
  private long number;
  private final StallWatch stall;
  /** An index that has arrived and is not applied yet; its reads still wait. */
  private long unapplied = NO_INDEX;

  /** How to get an index from this node's own broadcast, and from a leader at another node. */
  record IndexSource(
      Consumer<LongConsumer> here, LongFunction<ReplicationMessage> there) {}

  /**
   * {@code numbers} provides request numbers that are unique in this node; {@code indexed} receives
   * the reads that have their index.
   */
  ReadIndexRequests(
      NodeContext context, TotalOrderBroadcast broadcast, LeaderForwarder forwarder,
      IndexSource source, PrimitiveIterator.OfLong numbers, IndexedReads indexed,
      PendingCommands.RetransmissionFactory retransmissions) {
    this.context = context;
    this.broadcast = broadcast;
    this.forwarder = forwarder;
    this.source = source;
    this.numbers = numbers;
    this.indexed = indexed;
    this.resend = retransmissions.create(this::askAgain);
    this.stall = new StallWatch(context.clock(), this::probe);
  }

  void add(WaitingRead read) {
    fresh.add(read);
  }

  /** Requests one index for all reads that have arrived since the last request. */
  void endOfTurn() {
    if (!fresh.isEmpty() && asked.isEmpty()) {
      List<WaitingRead> empty = asked;
      asked = fresh;
      fresh = empty;
      number = numbers.nextLong();
      resend.start();
      ask();
    }
  }

  private void ask() {
    long asking = number;
    if (broadcast.leading()) {
      source.here().accept(index -> onIndex(asking, index));
    } else {
      forwarder.leader().filter(to -> !to.equals(context.self())).ifPresent(to ->
          context.effects().sendNow(to, source.there().apply(asking)));
    }
  }

  void askAgain() {
    if (!asked.isEmpty()) {
      ask();
    }
  }

  /**
   * Ignores answers to other requests: those of the other mode, and those from before a restart.
   */
  void onIndex(long answered, long index) {
    if (index == NOT_LEADING || answered != number || asked.isEmpty()) {
      return; // asked again when there is a leader
    }
    resend.stop();
    List<WaitingRead> ready = asked;
    asked = new ArrayList<>(ready.size());
    if (unapplied == NO_INDEX) {
      unapplied = index;
    }
    onApplied();
    for (WaitingRead read : ready) {
      if (read.query() != PROBE) {
        indexed.add(read.at(index));
      }
    }
  }

  void onApplied() {
    if (unapplied != NO_INDEX && indexed.isApplied(unapplied)) {
      unapplied = NO_INDEX;
      stall.end();
    }
  }

  /** Called many times a second. */
  void watchProgress() {
    stall.check(!fresh.isEmpty() || !asked.isEmpty() || unapplied != NO_INDEX);
  }

  private void probe() {
    long deadline =
        context.clock().nanos() + context.settings().nanos(ReplicationSettings.REQUEST_TIMEOUT);
    add(new WaitingRead(0, PROBE, deadline, outcome -> {}));
  }

  StallWatch stall() {
    return stall;
  }

  /** Moves the overdue reads to {@code late}. */
  void takeLate(long now, List<WaitingRead> late) {
    WaitingRead.takeLate(fresh, now, late);
    WaitingRead.takeLate(asked, now, late);
    if (asked.isEmpty()) {
      resend.stop();
    }
  }

  boolean isAnyWaiting() {
    return !fresh.isEmpty() || !asked.isEmpty();
  }
}
