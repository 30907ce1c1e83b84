package io.synod.client;

import io.synod.api.message.ClientMessage;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.PeerAddress;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The logic of a client, without threads or time. The client's thread passes in events with the
 * present time, and calls {@link #endOfTurn} after each batch of them.
 */
final class ClientCore {
  static final String CLOSED = "the client is closed";

  private final ClientLimits limits;
  private final RandomGenerator random;
  private final Completions completions;
  private final Connection connection;
  private final CommandWindow commands;
  private final ReadTable reads;
  private long nonce;
  private boolean asked;
  private long askedAt;
  /** When a part of an answer arrived last, or the connection was made. */
  private long partAt;
  private boolean closing;

  ClientCore(
      List<PeerAddress> nodes, Connector connector, ClientLimits limits, RandomGenerator random,
      Completions completions) {
    this.limits = limits;
    this.random = random;
    this.completions = completions;
    this.connection = new Connection(nodes, random.nextInt(nodes.size()), connector, limits,
        new Backoff(limits.backoffMin(), limits.backoffMax(), random));
    this.commands = new CommandWindow(completions, limits.batchBytes());
    this.reads = new ReadTable(completions);
    newNonce();
  }

  void start(long now) {
    connection.connect(now);
  }

  void submit(PendingCommand command) {
    if (closing) {
      command.refuseAsClosed(this);
      completions.free(command.command().length);
    } else {
      commands.add(command);
    }
  }

  void read(PendingRead read) {
    if (closing) {
      read.refuseAsClosed(this);
      completions.free(read.size());
    } else {
      reads.add(read);
    }
  }

  <T> void settle(Pending<T> pending, T outcome) {
    if (pending.settle(outcome)) {
      completions.add(pending);
    }
  }

  /** A connection attempt succeeded. */
  void connected(long attempt, ClientLink link, long now) {
    if (!connection.isCurrent(attempt)) {
      link.close();
      return;
    }
    connection.opened(link, now);
    partAt = now;
    sendAllAgain(false);
  }

  /** A connection attempt failed, or the connection was lost. */
  void disconnected(long attempt, long now) {
    if (connection.isCurrent(attempt)) {
      moveOn(now);
    }
  }

  void message(long attempt, ClientMessage message, long now) {
    if (!connection.isCurrent(attempt)) {
      return;
    }
    connection.heard(now);
    if (message instanceof ClientMessage.Result result) {
      connection.succeeded();
      commands.answered(result, now);
    } else if (message instanceof ClientMessage.QueryResult result) {
      connection.succeeded();
      reads.answered(result, now);
    } else if (message instanceof ClientMessage.SessionOpened opened) {
      sessionOpened(opened);
    } else if (message instanceof ClientMessage.Refusal refusal) {
      refused(refusal, now);
    } else if (!(message instanceof ClientMessage.Pong)) {
      // Only an incompatible or faulty node sends messages that belong to clients.
      moveOn(now);
    }
  }

  /** While a large answer arrives, the node is neither silent nor slow. */
  void part(long attempt, long now) {
    if (connection.isCurrent(attempt)) {
      connection.heard(now);
      partAt = now;
    }
  }

  private void sessionOpened(ClientMessage.SessionOpened opened) {
    if (asked && opened.nonce() == nonce) {
      connection.succeeded();
      asked = false;
      commands.opened(opened.session());
      newNonce();
    }
  }

  private void refused(ClientMessage.Refusal refusal, long now) {
    boolean ofSession = commands.session() != 0 && refusal.session() == commands.session();
    switch (refusal.kind()) {
      case UNAVAILABLE -> {
        // The node also refuses the commands after an overloaded one, because they would leave a
        // gap.
        if (!ofSession || !connection.isHeld()) {
          moveOn(now);
        }
      }
      case OVERLOADED -> overloaded(refusal, ofSession, now);
      case SESSION_EXPIRED -> {
        if (ofSession) {
          commands.expired();
        }
      }
      case INVALID -> invalid(refusal, ofSession, now);
      default -> throw new IllegalStateException("unknown refusal " + refusal);
    }
  }

  private void overloaded(ClientMessage.Refusal refusal, boolean ofSession, long now) {
    connection.hold(now);
    if (ofSession) {
      commands.rewind(true);
    } else if (refusal.about() == nonce) {
      asked = false;
    } else {
      reads.refused(refusal.about());
    }
  }

  private void invalid(ClientMessage.Refusal refusal, boolean ofSession, long now) {
    if (ofSession) {
      commands.invalid(refusal.about(), refusal.reason(), now);
    } else if (refusal.about() == nonce) {
      moveOn(now);
    } else {
      reads.invalid(refusal.about(), refusal.reason());
    }
  }

  private void moveOn(long now) {
    connection.moveOn(now);
    sendAllAgain(true);
  }

  private void sendAllAgain(boolean probe) {
    asked = false;
    commands.rewind(probe);
    reads.rewind();
  }

  /** Handles time-outs, then sends what may be sent and completes the stages of callers. */
  void endOfTurn(long now) {
    commands.timeOut(now);
    reads.timeOut(now);
    if (connection.onTime(commands.session(), now)) {
      sendAllAgain(true);
    } else if (connection.isOpen() && awaitingReplySince(now) + limits.attempt() - now <= 0) {
      moveOn(now);
    }
    if (connection.isReady()) {
      send(now);
    }
    completions.flush();
  }

  private void send(long now) {
    if (commands.needsSession() && !asked) {
      asked = true;
      askedAt = now;
      connection.send(new ClientMessage.OpenSession(nonce));
    }
    commands.send(connection, now);
    reads.send(connection, now);
  }

  /**
   * The time since which the connected node has owed an answer and has sent no part of one;
   * {@code now} if it owes none.
   */
  private long awaitingReplySince(long now) {
    long since = asked ? askedAt : now;
    if (commands.awaitsAnswer()) {
      since = NanoTime.earlier(since, commands.waitingSince());
    }
    if (reads.awaitsAnswer()) {
      since = NanoTime.earlier(since, reads.waitingSince());
    }
    return NanoTime.later(since, partAt);
  }

  /** The time at which {@link #endOfTurn} must be called again even if no event arrives. */
  long nextTime(long now) {
    long next = connection.nextTime(now + limits.ping());
    next = commands.nextTimeout(reads.nextTimeout(next));
    return connection.isOpen() ? NanoTime.earlier(next, awaitingReplySince(now) + limits.attempt())
        : next;
  }

  /** Accepts nothing new from now on; outstanding commands and reads continue. */
  void closing() {
    closing = true;
  }

  boolean isIdle() {
    return commands.isEmpty() && reads.isEmpty();
  }

  /** Ends everything that is outstanding. */
  void close() {
    closing = true;
    commands.close();
    reads.close();
    connection.close();
    completions.flush();
  }

  /** Positive and large, so that it cannot be confused with the number of a read. */
  private void newNonce() {
    nonce = random.nextLong() & Long.MAX_VALUE | 1L << 62;
  }
}
