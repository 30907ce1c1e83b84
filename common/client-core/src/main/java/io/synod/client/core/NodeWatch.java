package io.synod.client.core;

import io.synod.api.message.ClientMessage;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides for one connection whether a late answer is worth waiting for.
 *
 * <p>A client cannot see where its bytes are: buffers of the system and of proxies take megabytes
 * at once. So it sends pings behind a late request. Until one is answered, the request or its
 * answer is still on the connection, and the client waits as long as the connection lives. After
 * that, the answers to the pings say what the node does.
 *
 * <p>{@code owed} is the time since which the node has owed an answer, if it owes one.
 */
final class NodeWatch {
  private static final int PINGS_PER_ATTEMPT = 4;
  /** 64 kB/s: a command crosses up to three links of 250 kB/s before it is answered. */
  private static final long NANOS_PER_BYTE = TimeUnit.SECONDS.toNanos(1) / 64_000;

  private final ClientLimits limits;
  private final Patience patience;
  /** When the unanswered pings were sent. */
  private final ArrayDeque<Long> pings = new ArrayDeque<>();
  /** The node has had the late request, and has not been running a query of this client. */
  private final Streak unanswered = new Streak();
  /** The node's loop has not answered a ping, or the node has had a problem. */
  private final Streak troubled = new Streak();
  private long unansweredSince;
  private long pingedAt;
  private long aliveAt;
  private long heardAt;
  private long partAt;
  private long largestSent;
  /** Whether the node answers pings even if its loop hangs, which those of a8a64b76 do not. */
  private boolean explains;

  NodeWatch(ClientLimits limits, Patience patience, long now) {
    this.limits = limits;
    this.patience = patience;
    this.pingedAt = now;
    part(now);
  }

  /** Bytes have arrived or left. */
  void alive(long now) {
    aliveAt = now;
  }

  /** A message has arrived. */
  void heard(long now) {
    alive(now);
    heardAt = now;
  }

  /** While a large answer arrives, the node is neither silent nor slow. */
  void part(long now) {
    heard(now);
    partAt = now;
  }

  /** The node was not pinged for a while, so its silence says nothing. */
  void resume(long now) {
    heard(now);
    pingedAt = now;
    troubled.end();
  }

  /** A node that answers commands is up to date, whatever problem it reports. */
  void applied() {
    troubled.end();
  }

  void sent(ClientMessage request) {
    largestSent = Math.max(largestSent, request.size());
  }

  void pinged(long now) {
    pings.add(now);
    pingedAt = now;
  }

  /** Whether the node has received, and answered or refused, what was sent up to that time. */
  boolean hasPassed(long time) {
    return pings.isEmpty() || pings.peek() - time > 0;
  }

  long nextPing(OptionalLong owed) {
    long usual = pingedAt + limits.ping();
    return owed.isEmpty() ? usual : NanoTime.earlier(usual,
        NanoTime.later(pingedAt, owed.getAsLong()) + patience.nanos() / PINGS_PER_ATTEMPT);
  }

  /** The time at which the connection counts as dead, unless something arrives before. */
  long deadAt(OptionalLong owed) {
    if (owed.isEmpty()) {
      return heardAt + limits.silence();
    }
    long dead = NanoTime.earlier(aliveAt + limits.silence(),
        NanoTime.later(aliveAt, owed.getAsLong()) + patience.nanos());
    return explains ? dead
        : NanoTime.earlier(dead, heardAt + limits.longest() + largestSent * NANOS_PER_BYTE);
  }

  /**
   * Takes the answer to the oldest ping. Returns why the client should leave this node, if it
   * should.
   *
   * @param commandBytes the size of the commands that wait for an answer
   */
  Optional<String> answered(
      ClientMessage answer, OptionalLong owed, LongSupplier commandBytes, long now) {
    Long asked = pings.poll();
    boolean working = answer instanceof ClientMessage.Working;
    boolean inQuery = answer instanceof ClientMessage.Working state && state.query();
    Optional<String> problem = answer instanceof ClientMessage.Stalled stalled
        ? Optional.of(stalled.reason()) : Optional.empty();
    explains |= working || problem.isPresent();
    if (!inQuery && problem.isEmpty()) {
      troubled.end();
    } else if (troubled.again(now) >= limits.longest()) {
      return Optional.of(problem.orElse("a query of this client does not end"));
    }
    if (inQuery || asked == null || owed.isEmpty()) {
      unanswered.end();
      return Optional.empty();
    }
    long allowed = patience.nanos() + (working ? commandBytes.getAsLong() * NANOS_PER_BYTE : 0);
    return isOverdue(NanoTime.later(owed.getAsLong(), partAt), asked, allowed, now)
        ? Optional.of(problem.orElse("a request got no answer in time")) : Optional.empty();
  }

  /** Half of the usual time may have passed before the node is known to have had the request. */
  private boolean isOverdue(long since, long asked, long allowed, long now) {
    if (since != unansweredSince) {
      unansweredSince = since;
      unanswered.end();
    }
    if (asked - since <= 0) { // in one turn, pings are sent before requests
      return false;
    }
    long confirmedAt = now - unanswered.again(now);
    return asked - confirmedAt >= allowed - patience.nanos() / 2 && now - since >= allowed;
  }

  /** Whether the node has shown that its release is later than a8a64b76. */
  boolean explains() {
    return explains;
  }
}
