package io.synod.replication.session;

import io.synod.api.model.InstanceId;
import io.synod.peers.retransmission.Retransmission;
import io.synod.replication.log.LeaderForwarder;
import io.synod.replication.log.LogEntry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Sessions that were requested and are not open yet. This node chooses random numbers for them,
 * because other clients must not be able to guess it.
 */
public final class PendingSessions {
  private static final long NOT_OPENED = -1;

  private final RandomGenerator random;
  private final Supplier<InstanceId> applied;
  private final LeaderForwarder forwarder;
  private final Retransmission resend;
  /** By nonce: a client repeats its request, and each request is answered. */
  private final Map<Long, List<Opening>> open = new LinkedHashMap<>();

  private record Opening(long deadlineNanos, LongConsumer then) {}

  /**
   * {@code random} provides the numbers.
   *
   * @param applied returns the last instance that this node has applied
   */
  public PendingSessions(
      RandomGenerator random, Supplier<InstanceId> applied, LeaderForwarder forwarder,
      PendingCommands.RetransmissionFactory retransmissions) {
    this.random = random;
    this.applied = applied;
    this.forwarder = forwarder;
    this.resend = retransmissions.create(this::sendAgain);
  }

  public void open(long nonce, long deadlineNanos, LongConsumer then) {
    List<Opening> requests = open.computeIfAbsent(nonce, first -> new ArrayList<>(1));
    requests.add(new Opening(deadlineNanos, then));
    if (requests.size() == 1) {
      send(nonce);
      resend.start();
    }
  }

  /** Returns whether the request was waiting here. */
  public boolean opened(long nonce, long session) {
    List<Opening> requests = open.remove(nonce);
    if (requests != null) {
      requests.forEach(opening -> opening.then().accept(session));
    }
    endIfEmpty();
    return requests != null;
  }

  public boolean isEmpty() {
    return open.isEmpty();
  }

  public void sendAgain() {
    open.keySet().forEach(this::send);
  }

  /** Uses a new number each time; if both requests are applied, the second session stays unused. */
  private void send(long nonce) {
    long session = random.nextLong(1, Long.MAX_VALUE);
    forwarder.offer(LogEntry.open(nonce, session, applied.get()));
  }

  public void expireDeadlines(long now) {
    List<Opening> late = new ArrayList<>();
    Predicate<Opening> overdue = opening -> opening.deadlineNanos() - now <= 0;
    open.values().removeIf(requests -> {
      requests.stream().filter(overdue).forEach(late::add);
      requests.removeIf(overdue);
      return requests.isEmpty();
    });
    endIfEmpty();
    late.forEach(opening -> opening.then().accept(NOT_OPENED));
  }

  private void endIfEmpty() {
    if (open.isEmpty()) {
      resend.stop();
    }
  }
}
