package io.synod.client.core;

import io.synod.api.message.ClientMessage;
import io.synod.api.replication.Outcome;
import io.synod.api.transport.ClientReceiver.ClientLink;
import io.synod.api.transport.PeerAddress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The logic of a client, without threads or time. The client's thread passes in events with the
 * present time, and calls {@link #endOfTurn} after each batch of them.
 */
final class ClientCore {
  static final String CLOSED = "the client is closed";
  private static final String MORE_TIME =
      " (" + CoreSettings.REQUEST_TIMEOUT.key() + " may be too short for it)";

  private final ClientLimits limits;
  private final RandomGenerator random;
  private final Completions completions;
  private final NodeChoice nodes;
  private final Failures failures;
  private final Connection connection;
  private final CommandWindow commands;
  private final ReadTable reads;
  private final FullDisks fullDisks;
  private final Streak commandsRefused = new Streak();
  private final Streak laterCommandsRefused = new Streak();
  private final Streak readsRefused = new Streak();
  private long nonce;
  private boolean asked;
  private long askedAt;
  private boolean closing;
  private OptionalLong closesAt = OptionalLong.empty();
  private boolean hasMetNode;

  ClientCore(
      List<PeerAddress> nodes, Connector connector, ClientLimits limits, RandomGenerator random,
      Completions completions, Consumer<String> log) {
    this(new NodePicker(nodes, random), connector, limits, random, completions, log);
  }

  ClientCore(NodeChoice nodes, Connector connector, ClientLimits limits, RandomGenerator random,
      Completions completions, Consumer<String> log) {
    this.limits = limits;
    this.random = random;
    this.completions = completions;
    this.nodes = nodes;
    this.failures = new Failures(limits.longest(), log);
    this.connection = new Connection(this.nodes, connector, limits,
        new Backoff(limits.backoffMin(), limits.backoffMax(), random), failures);
    this.commands = new CommandWindow(completions, limits.batchBytes());
    this.reads = new ReadTable(completions);
    this.fullDisks = new FullDisks(limits.attempt());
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

  void read(Question<?> read) {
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
    commandsRefused.end();
    laterCommandsRefused.end();
    readsRefused.end();
    fullDisks.connected();
    commands.leaveIdleSession();
    sendAllAgain(false);
  }

  /** A connection attempt failed, or the connection was lost. */
  void disconnected(long attempt, String reason, long now) {
    if (connection.isCurrent(attempt)) {
      moveOn(reason, now);
    }
  }

  void message(long attempt, ClientMessage message, long now) {
    if (!isOpen(attempt)) {
      return;
    } else if (message instanceof ClientMessage.Hosts) {
      atHost(now);
      return;
    }
    hasMetNode = true;
    connection.watch().heard(now);
    if (message instanceof ClientMessage.Result result) {
      commandsGoOn(now);
      commands.answered(result, now);
      if (result.outcome() instanceof Outcome.Applied applied) {
        reads.applied(applied.instance(), now);
      }
    } else if (message instanceof ClientMessage.Results run) {
      commandsGoOn(now);
      reads.applied(run.instance(), now);
      for (int i = 0; i < run.results().size(); i++) {
        commands.answered(run.at(i), now);
      }
    } else if (message instanceof ClientMessage.QueryResult result) {
      connection.succeeded();
      readsRefused.end();
      reads.answered(result, now);
    } else if (message instanceof ClientMessage.LogResult result) {
      logAnswered(result, now);
    } else if (message instanceof ClientMessage.SessionOpened opened) {
      sessionOpened(opened);
    } else if (answersPing(message)) {
      pingAnswered(message, now);
    } else if (message instanceof ClientMessage.Refusal refusal) {
      refused(refusal, now);
    } else if (message instanceof ClientMessage.Members members) {
      learn(members, now);
    } else {
      moveOn("the node sent a " + message.getClass().getSimpleName()
          + ", which only clients send", now);
    }
  }

  /** A client of hosts needs this connection no longer; its groups have their own. */
  private void atHost(long now) {
    String reason = nodes.current() + " is a host of many groups, and no single node: name a group"
        + " with SynodClient.group(name)";
    if (hasMetNode) {
      moveOn(reason, now);
    } else {
      refuse(reason, now);
      nodes.next();
      leave();
    }
  }

  /** What was requested up to that time can never be served, and the session is gone. */
  void refuse(String reason, long requestedUpTo) {
    endSession(reason);
    commands.refuse(reason, requestedUpTo + limits.request());
    reads.refuse(reason, requestedUpTo + limits.request());
  }

  /** The session is gone with its group. Commands that were sent are never sent again. */
  void endSession(String reason) {
    commands.abandon("no answer came, and " + reason);
  }

  /** Closes the connection, which has not failed. The next request makes another one at once. */
  void leave() {
    connection.close();
    sendAllAgain(false);
  }

  /** Time counts again, after a while without requests in which {@link #act} was not called. */
  void resume(long now) {
    if (connection.isOpen()) {
      connection.watch().resume(now);
    }
  }

  private void logAnswered(ClientMessage.LogResult result, long now) {
    if (reads.answered(nodes, result, now)) {
      connection.succeeded();
      readsRefused.end();
    } else {
      moveOn("its log begins after instance " + result.next().instance(), now);
    }
  }

  private void commandsGoOn(long now) {
    fullDisks.answered(now);
    connection.succeeded();
    connection.watch().applied();
    commandsRefused.end();
    laterCommandsRefused.end();
  }

  private boolean isOpen(long attempt) {
    return connection.isCurrent(attempt) && connection.isOpen();
  }

  /** A part of a large answer has arrived. */
  void part(long attempt, long now) {
    if (isOpen(attempt)) {
      connection.watch().part(now);
      failures.add(nodes.current(), "a large answer was arriving" + MORE_TIME, now);
    }
  }

  /** Bytes have arrived or left. */
  void alive(long attempt, long now) {
    if (isOpen(attempt)) {
      connection.watch().alive(now);
    }
  }

  /** An overloaded node refuses pings, too; no request has the number 0. */
  private static boolean answersPing(ClientMessage message) {
    return message instanceof ClientMessage.Pong || message instanceof ClientMessage.Working
        || message instanceof ClientMessage.Stalled
        || message instanceof ClientMessage.Refusal refusal && refusal.about() == 0
            && refusal.session() == 0 && refusal.kind() == ClientMessage.Refusal.Kind.OVERLOADED;
  }

  private void pingAnswered(ClientMessage answer, long now) {
    OptionalLong owed = owedSince();
    Optional<String> leave = connection.watch().answered(answer, owed, commands::sentBytes, now);
    if (leave.isPresent()) {
      if (owed.isPresent()) {
        connection.waitLonger();
      }
      moveOn(leave.get(), now);
    } else if (answer instanceof ClientMessage.Pong && reads.wantsOnlyLog() && owed.isEmpty()) {
      moveOn("it runs an earlier release, whose log cannot be read", now);
    } else if (answer instanceof ClientMessage.Stalled stalled) {
      failures.add(nodes.current(), stalled.reason(), now);
    } else if (answer instanceof ClientMessage.Working working && working.query()) {
      failures.add(nodes.current(), (reads.awaitsAnswer() ? "a query of this client was running"
          : "the state machine was busy with earlier commands") + MORE_TIME, now);
    } else if (owed.isEmpty()) {
      nodes.works();
    }
  }

  private void learn(ClientMessage.Members members, long now) {
    if (!limits.learnMembers()) {
      return;
    }
    try {
      nodes.learn(members.era(), members.addresses().stream().map(PeerAddress::parse).toList());
    } catch (IllegalArgumentException e) {
      failures.add(nodes.current(), "its members are ignored: " + e.getMessage(), now);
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
        if (ofSession ? !connection.isHeld()
            : !reads.endsWatch(refusal.about(), refusal.reason())) {
          moveOn(refusal.reason(), now);
        }
      }
      case OVERLOADED -> overloaded(refusal, ofSession, now);
      case SESSION_EXPIRED -> {
        if (ofSession) {
          commands.expired(refusal.notAppliedFrom().orElse(Long.MAX_VALUE));
        }
      }
      case INVALID -> invalid(refusal, ofSession, now);
      default -> throw new IllegalStateException("unknown refusal " + refusal);
    }
  }

  /**
   * Overload usually ends soon. A node that goes on refusing may have a full disk or heap. It is
   * left also if there is only one address, which may be that of a load balancer.
   */
  private void overloaded(ClientMessage.Refusal refusal, boolean ofSession, long now) {
    long refusedNanos = refusedFor(refusal, ofSession, now);
    if (ofSession && refusal.isForFullDisk()) { // only this refusal proves that no copy was kept
      commands.overloaded(refusal.about());
      long fullNanos = fullDisks.refused(now);
      if (commands.blocksOthers(refusal.about())) {
        makeWay(refusal.reason(), fullNanos, now);
        return;
      }
    }
    if (refusedNanos >= limits.attempt()) {
      moveOn(refusal.reason(), now);
      return;
    }
    failures.add(nodes.current(), refusal.reason(), now);
    connection.hold(now);
    if (ofSession) {
      if (commands.sentBytes() > limits.batchBytes()) {
        connection.drain(commands.session(), now); // the later ones may still be on their way
      }
      commands.rewind(true);
    } else if (refusal.about() == nonce) {
      asked = false;
    } else {
      reads.refused(refusal.about());
    }
  }

  /** A later command may free space, so it must not wait for a write or a pause. */
  private void makeWay(String reason, long fullNanos, long now) {
    connection.succeeded();
    if (fullNanos >= limits.attempt()) {
      moveOn(reason, now); // another node may have space by now
    } else {
      commands.giveUpOldest(reason);
    }
  }

  /**
   * If the first refusal after a pause is for a later command, the node has taken the oldest one.
   * Its result needs time to arrive, however long the node has refused that command before.
   */
  private long refusedFor(ClientMessage.Refusal refusal, boolean ofSession, long now) {
    if (ofSession && commands.isAfterOldest(refusal.about())) {
      return connection.isHeld() ? 0 : laterCommandsRefused.again(now);
    }
    return (ofSession || refusal.about() == nonce ? commandsRefused : readsRefused).again(now);
  }

  private void invalid(ClientMessage.Refusal refusal, boolean ofSession, long now) {
    if (ofSession) {
      commands.invalid(refusal.about(), refusal.reason(), now);
    } else if (refusal.about() == nonce) {
      moveOn(refusal.reason(), now);
    } else {
      reads.invalid(refusal.about(), refusal.reason());
    }
  }

  private void moveOn(String reason, long now) {
    connection.moveOn(reason, now);
    sendAllAgain(true);
  }

  private void sendAllAgain(boolean probe) {
    asked = false;
    commands.rewind(probe);
    reads.rewind();
  }

  /** Handles time-outs, then sends what may be sent and completes the stages of callers. */
  void endOfTurn(long now) {
    act(now);
    completions.flush();
  }

  /** As {@link #endOfTurn}, for a core whose stages are completed together with those of others. */
  void act(long now) {
    commands.timeOut(now, failures);
    reads.timeOut(now, failures);
    if (connection.isClosed() && !isIdle()) {
      connection.connect(now);
    }
    if (connection.onTime(commands.session(), owedSince(), now)) {
      sendAllAgain(true);
    }
    if (connection.isReady()) {
      send(now);
    }
  }

  private void send(long now) {
    if (commands.needsSession() && !asked) {
      asked = true;
      askedAt = now;
      connection.send(new ClientMessage.OpenSession(nonce));
    }
    if (closesAt.isPresent() && !commands.isEmpty()) {
      connection.tellClosing(closesAt.getAsLong(), now);
    }
    commands.sendOneByOne(fullDisks.areEverywhere());
    commands.send(connection, now);
    reads.send(connection, connection.watch().explains(), now);
  }

  /** The time since which the connected node has owed an answer, if it owes one. */
  private OptionalLong owedSince() {
    OptionalLong since = asked ? OptionalLong.of(askedAt) : OptionalLong.empty();
    if (commands.awaitsAnswer()) {
      since = earlier(since, commands.waitingSince());
    }
    return reads.awaitsAnswer() ? earlier(since, reads.waitingSince()) : since;
  }

  private static OptionalLong earlier(OptionalLong one, long other) {
    return OptionalLong.of(NanoTime.earlier(one.orElse(other), other));
  }

  /** The time at which {@link #endOfTurn} must be called again even if no event arrives. */
  long nextTime(long now) {
    long next = connection.nextTime(owedSince(), now + limits.ping());
    return commands.nextTimeout(
        reads.nextTimeout(connection.isReady() ? commands.nextSend(next) : next));
  }

  /** Accepts nothing new from now on; outstanding requests continue until that time. */
  void closing(long until) {
    closing = true;
    closesAt = OptionalLong.of(until);
  }

  boolean isIdle() {
    return commands.isEmpty() && (closing ? !reads.hasWork() : reads.isEmpty());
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
