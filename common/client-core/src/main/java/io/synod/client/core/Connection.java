package io.synod.client.core;

import io.synod.api.message.CallerTime;
import io.synod.api.message.ClientMessage;
import io.synod.api.transport.ClientReceiver.ClientLink;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * The client's only connection, which it makes to one node after the other. Every attempt has a
 * number; events of an earlier attempt have no effect.
 */
final class Connection implements MessageSender {
  /** A connection that is {@code DRAINING} or {@code HELD} is open, but sends only pings. */
  private enum Phase { IDLE, CONNECTING, OPEN, DRAINING, HELD, PAUSING }

  /** The node learns the age of requests in so many steps, so that fresh ones need no message. */
  private static final int STEPS_OF_TIMEOUT = 64;
  private static final long NOT_TOLD = -1;

  private final NodeChoice nodes;
  private final Connector connector;
  private final ClientLimits limits;
  private final Backoff backoff;
  private final Failures failures;
  private final Patience patience;
  private Phase phase = Phase.IDLE;
  private ClientLink link;
  private NodeWatch watch;
  private long attempt;
  private long phaseEnds;
  private long drainingSince;
  /** The age that the node takes for the next request. */
  private long toldAge = NOT_TOLD;
  private boolean hasToldClosing;

  Connection(
      NodeChoice nodes, Connector connector, ClientLimits limits, Backoff backoff,
      Failures failures) {
    this.nodes = nodes;
    this.connector = connector;
    this.limits = limits;
    this.backoff = backoff;
    this.failures = failures;
    this.patience = new Patience(limits);
  }

  boolean isCurrent(long attempt) {
    return attempt == this.attempt;
  }

  boolean isOpen() {
    return link != null;
  }

  /** Whether there is no connection, and none will be made unless {@link #connect} is called. */
  boolean isClosed() {
    return phase == Phase.IDLE;
  }

  /** Whether messages can be sent now. */
  boolean isReady() {
    return phase == Phase.OPEN;
  }

  /** Whether the connection is open, but paused because the node was overloaded. */
  boolean isHeld() {
    return isOpen() && !isReady();
  }

  /** Only while the connection is open. */
  NodeWatch watch() {
    return watch;
  }

  void connect(long now) {
    attempt++;
    phase = Phase.CONNECTING;
    phaseEnds = now + limits.connect();
    connector.connect(nodes.current(), attempt);
  }

  void opened(ClientLink link, long now) {
    this.link = link;
    phase = Phase.OPEN;
    watch = new NodeWatch(limits, patience, now);
    toldAge = NOT_TOLD;
    hasToldClosing = false;
    ping(ClientMessage.Ping.GREETING, now);
  }

  /** Leaves this node. The next one is tried after a pause, which is long only if all failed. */
  void moveOn(String reason, long now) {
    drop();
    failures.add(nodes.current(), reason, now);
    boolean allFailed = nodes.next();
    if (allFailed) {
      failures.allFailed(now);
    }
    phase = Phase.PAUSING;
    phaseEnds = now + (allFailed ? backoff.next() : backoff.shortest());
  }

  /** The next node gets more time than this one has had. */
  void waitLonger() {
    patience.raise();
  }

  /** Keeps the connection, but sends nothing for a while. */
  void hold(long now) {
    if (phase == Phase.OPEN) {
      phase = Phase.HELD;
      phaseEnds = now + backoff.next();
    }
  }

  /**
   * Holds the connection like {@link #hold}, and at least until the node has received all that was
   * sent.
   */
  void drain(long session, long now) {
    if (phase != Phase.DRAINING) {
      hold(now);
      phase = Phase.DRAINING;
      drainingSince = now;
      ping(session, now);
    }
  }

  void succeeded() {
    backoff.succeeded();
    patience.reset();
    nodes.works();
  }

  @Override
  public void send(ClientMessage message) {
    watch.sent(message);
    link.send(message);
  }

  @Override
  public void send(ClientMessage request, long deadline, long now) {
    long age = Math.max(0, Math.min(limits.request(), limits.request() - (deadline - now)));
    age -= age % deadlineGrain();
    if (age != toldAge) {
      toldAge = age;
      tell(new CallerTime.Limit(millis(limits.request()), millis(age)), now);
    }
    send(request);
  }

  @Override
  public long deadlineGrain() {
    return limits.request() / STEPS_OF_TIMEOUT;
  }

  /** Says once on each connection that the client closes at {@code closesAt}. */
  void tellClosing(long closesAt, long now) {
    if (!hasToldClosing) {
      hasToldClosing = true;
      tell(new CallerTime.Closing(millis(closesAt - now)), now);
    }
  }

  private void tell(CallerTime time, long now) {
    ping(time.asPing().session(), now);
  }

  private static long millis(long nanos) {
    return TimeUnit.NANOSECONDS.toMillis(nanos);
  }

  private void ping(long session, long now) {
    watch.pinged(now);
    link.send(new ClientMessage.Ping(session));
  }

  /**
   * Reconnects, pings and changes the node as time passes; true if the connection was closed.
   *
   * @param owed the time since which the node has owed the answer to a request, if it owes one
   */
  boolean onTime(long session, OptionalLong owed, long now) {
    if (phase == Phase.PAUSING && phaseEnds - now <= 0) {
      connect(now);
    } else if (phase == Phase.CONNECTING && phaseEnds - now <= 0) {
      moveOn("no connection within " + CoreSettings.CONNECT_TIMEOUT.key() + " = "
          + millis(limits.connect()) + "ms", now);
      return true;
    } else if (isOpen() && watch.deadAt(orPing(owed)) - now <= 0) {
      if (owed.isPresent()) {
        waitLonger();
      }
      moveOn("the node is silent", now);
      return true;
    } else if (isOpen()) {
      whileOpen(session, owed, now);
    }
    return false;
  }

  private OptionalLong orPing(OptionalLong owed) {
    return owed.isEmpty() && phase == Phase.DRAINING ? OptionalLong.of(drainingSince) : owed;
  }

  private void whileOpen(long session, OptionalLong owed, long now) {
    if (phase == Phase.DRAINING && watch.hasPassed(drainingSince)) {
      phase = Phase.HELD;
    }
    if (phase == Phase.HELD && phaseEnds - now <= 0) {
      phase = Phase.OPEN;
    }
    if (watch.nextPing(orPing(owed)) - now <= 0) {
      ping(session, now);
    }
  }

  long nextTime(OptionalLong owed, long otherwise) {
    long next = switch (phase) {
      case CONNECTING, HELD, PAUSING -> NanoTime.earlier(otherwise, phaseEnds);
      case IDLE, OPEN, DRAINING -> otherwise;
    };
    return !isOpen() ? next : NanoTime.earlier(next,
        NanoTime.earlier(watch.nextPing(orPing(owed)), watch.deadAt(orPing(owed))));
  }

  void close() {
    drop();
    phase = Phase.IDLE;
  }

  private void drop() {
    attempt++;
    if (link != null) {
      link.close();
      link = null;
    }
  }
}
