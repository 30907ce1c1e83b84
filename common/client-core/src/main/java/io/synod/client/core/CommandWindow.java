package io.synod.client.core;

import io.synod.api.message.ClientMessage;
import io.synod.api.replication.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The commands of one session. Those that were sent at least once have a sequence number, which
 * never changes. Those that wait have none yet.
 *
 * <pre>
 * head ........ next ........ end | waiting
 * first         first not yet      sequence of the
 * unanswered    sent on this       next new command
 *               connection
 * </pre>
 *
 * A command that was sent keeps its place until it is answered, even if its caller was already told
 * about a time-out: nodes apply the commands of a session strictly in the order of their numbers,
 * so a number that a node may have taken must never be used for another command.
 */
final class CommandWindow {
  private static final long FIRST_SEQUENCE = 1;
  private static final int MAX_PER_MESSAGE = 4_096;
  private static final int LEAST_RING = 64;
  private static final long NEVER = Long.MAX_VALUE;

  private final Completions completions;
  private final long batchBytes;
  private final ArrayDeque<PendingCommand> waiting = new ArrayDeque<>();
  private final BatchesInFlight runs = new BatchesInFlight();
  private PendingCommand[] ring = new PendingCommand[LEAST_RING];
  private long waitingBytes;
  private long session;
  private long head = FIRST_SEQUENCE;
  private long next = FIRST_SEQUENCE;
  private long end = FIRST_SEQUENCE;
  private long timedOut = FIRST_SEQUENCE;
  private long invalidAt = NEVER;
  private long waitingSince;
  /** The command whose withdrawal goes over the current connection in its place. */
  private long withdrawn = NEVER;
  private boolean probing;
  private boolean oneByOne;

  CommandWindow(Completions completions, long batchBytes) {
    this.completions = completions;
    this.batchBytes = batchBytes;
  }

  void add(PendingCommand command) {
    waiting.add(command);
    waitingBytes += command.command().length;
  }

  boolean isEmpty() {
    return head == end && waiting.isEmpty();
  }

  long session() {
    return session;
  }

  boolean needsSession() {
    return session == 0 && !waiting.isEmpty();
  }

  void opened(long session) {
    this.session = session;
  }

  /**
   * The time since which the current connection has owed an answer; only if
   * {@link #awaitsAnswer()}.
   */
  long waitingSince() {
    return waitingSince;
  }

  /** Whether an earlier command is unanswered. */
  boolean isAfterOldest(long sequence) {
    return sequence > head;
  }

  boolean awaitsAnswer() {
    return next > head;
  }

  /** The size of the unanswered commands that were sent on the current connection. */
  long sentBytes() {
    return LongStream.range(head, next).map(sequence -> at(sequence).command().length).sum();
  }

  /** After a new connection or a refusal, everything unanswered must be sent again. */
  void rewind(boolean probe) {
    next = head;
    withdrawn = NEVER;
    probing |= probe;
    runs.clear();
  }

  /**
   * Sends the commands that may be sent now. While several messages are unanswered, small ones are
   * delayed, so that later commands can share the next message.
   */
  void send(MessageSender link, long now) {
    if (session == 0) {
      return;
    }
    if (next == head) {
      waitingSince = now;
    }
    if (next == withdrawn) {
      at(next).sent();
      link.send(new ClientMessage.Submit(session, next++, head - 1, List.of()));
    }
    sendUpTo(Math.min(Math.min(end, invalidAt), oneByOne ? head + 1 : NEVER), link, now);
    while (hasMore() && (runs.hasRoom(now) || waitingBytes >= batchBytes)) {
      takeRun(probing || oneByOne ? 1 : MAX_PER_MESSAGE);
      sendUpTo(end, link, now);
      runs.add(end, now);
    }
  }

  private void sendUpTo(long limit, MessageSender link, long now) {
    while (next < limit) {
      long deadline = at(next).deadline();
      link.send(submit(limit, deadline + link.deadlineGrain()), deadline, now);
    }
  }

  /**
   * While no node is known to accept commands, new ones stay unsent, so that their outcome can be a
   * plain rejection.
   */
  private boolean hasMore() {
    return session != 0 && !waiting.isEmpty() && !((probing || oneByOne) && end > head)
        && invalidAt == NEVER;
  }

  /** The time at which {@link #send} must be called next, if a connection is ready. */
  long nextSend(long otherwise) {
    return hasMore() ? NanoTime.earlier(otherwise, runs.roomAt()) : otherwise;
  }

  private void takeRun(int max) {
    long bytes = 0;
    for (int n = 0; n < max && !waiting.isEmpty(); n++) {
      int size = waiting.peek().command().length;
      if (n > 0 && bytes + size > batchBytes) {
        return;
      }
      bytes += size;
      waitingBytes -= size;
      append(waiting.poll());
    }
  }

  /**
   * One message with commands from {@code next} on, up to {@code limit} and up to that deadline;
   * moves {@code next} behind them.
   */
  private ClientMessage.Submit submit(long limit, long lastDeadline) {
    long sequence = next;
    List<byte[]> commands = new ArrayList<>((int) Math.min(limit - next, MAX_PER_MESSAGE));
    long bytes = 0;
    while (next < limit && commands.size() < MAX_PER_MESSAGE) {
      PendingCommand command = at(next);
      bytes += command.command().length;
      if (!commands.isEmpty() && (bytes > batchBytes || command.deadline() - lastDeadline > 0)) {
        break;
      }
      command.sent();
      commands.add(command.command());
      next++;
    }
    // One less than possible: this is correct whether a node forgets below this number or up to it.
    return new ClientMessage.Submit(session, sequence, head - 1, commands);
  }

  void answered(ClientMessage.Result result, long now) {
    long sequence = result.sequence();
    if (result.session() != session || sequence < head || sequence >= end) {
      return;
    }
    PendingCommand command = at(sequence);
    if (!command.answered()) {
      command.answered(true);
      probing = false;
      tell(command, command.explain(result.outcome()));
    }
    advance(now);
  }

  private void advance(long now) {
    while (head < end && at(head).answered()) {
      completions.free(at(head).command().length);
      ring[slot(head)] = null;
      head++;
      waitingSince = now;
    }
    runs.answered(head);
    next = Math.max(next, head);
    if (head == invalidAt) {
      leaveInvalidBehind();
    }
  }

  /**
   * No node will accept this command, and the commands after it cannot be applied in this session.
   */
  void invalid(long sequence, String reason, long now) {
    if (sequence < head || sequence >= Math.min(end, invalidAt)
        || at(sequence).answered()) {
      return;
    }
    PendingCommand command = at(sequence);
    invalidAt = sequence;
    if (command.sentBefore()) {
      tell(command, new Outcome.Indeterminate("refused as invalid when it was sent again; an"
          + " earlier copy may still take effect: " + reason));
    } else {
      tell(command, new Outcome.Rejected(Outcome.Rejected.Reason.TOO_LARGE, reason));
    }
    advance(now);
  }

  /**
   * The first unanswered command is invalid. If it was sent only once, its number stays unused, and
   * no later command of this session can be applied: these commands can be sent again in another
   * session. Otherwise their outcome is unknown.
   */
  private void leaveInvalidBehind() {
    boolean unknown = at(head).sentBefore();
    for (long s = end - 1; s > head; s--) {
      PendingCommand command = at(s);
      if (unknown) {
        drop(command, new Outcome.Indeterminate("sent after a command whose outcome is unknown"));
      } else {
        startAnew(command);
      }
    }
    completions.free(at(head).command().length);
    forgetSession();
  }

  /** A node has no room for the message that begins with this command. */
  void overloaded(long sequence) {
    if (sequence >= head && sequence < end) {
      at(sequence).refused();
    }
  }

  /** Sets whether each command waits for the one before, so that a node judges it alone. */
  void sendOneByOne(boolean value) {
    oneByOne = value;
  }

  /** Whether this refused command was sent alone, and keeps others waiting. */
  boolean blocksOthers(long sequence) {
    return oneByOne && sequence == head && next == head + 1 && withdrawn != head
        && (end > next || !waiting.isEmpty());
  }

  /** Clears the way for the later commands; docs/protocol.md has the argument. */
  void giveUpOldest(String reason) {
    PendingCommand command = at(head);
    Outcome rejection = new Outcome.Rejected(Outcome.Rejected.Reason.OVERLOADED, reason);
    rewind(false);
    if (!command.isNowhere()) {
      command.withdraw(rejection);
      withdrawn = head;
    } else if (end > head + 1) {
      tell(command, rejection);
      expired(head); // its number stays unused, so no later command can be applied in this session
    } else {
      drop(command, rejection);
      ring[slot(head)] = null;
      end = head;
      timedOut = head;
    }
  }

  /** Sends a command that was not applied in the next session, if its caller still waits. */
  private void startAnew(PendingCommand command) {
    if (command.settled()) {
      completions.free(command.command().length);
      return;
    }
    command.forgetSends();
    waiting.addFirst(command);
    waitingBytes += command.command().length;
  }

  /**
   * The nodes no longer know the session. The commands from {@code notAppliedFrom} on can be sent
   * again in another session; the outcome of the others is unknown.
   */
  void expired(long notAppliedFrom) {
    // A log that lacks answered commands has lost data, and proves nothing about later ones.
    long unknownBelow = notAppliedFrom < head ? end : Math.min(end, notAppliedFrom);
    for (long s = head; s < unknownBelow; s++) {
      drop(at(s), new Outcome.Indeterminate("the session expired before an answer came"));
    }
    for (long s = end - 1; s >= unknownBelow; s--) {
      startAnew(at(s));
    }
    forgetSession();
  }

  /**
   * Called for a new connection. The session may have expired without one, and this node may not
   * know its last command, so that the outcome of the next one would be unknown.
   */
  void leaveIdleSession() {
    if (head == end) {
      forgetSession();
    }
  }

  private void forgetSession() {
    for (long s = head; s < end; s++) {
      ring[slot(s)] = null;
    }
    session = 0;
    head = FIRST_SEQUENCE;
    next = FIRST_SEQUENCE;
    end = FIRST_SEQUENCE;
    timedOut = FIRST_SEQUENCE;
    invalidAt = NEVER;
    withdrawn = NEVER;
    runs.clear();
  }

  /** Tells callers about time-outs. Commands that were sent continue in the background. */
  void timeOut(long now, Failures failures) {
    timedOut = Math.max(timedOut, head);
    while (timedOut < end && at(timedOut).deadline() - now <= 0) {
      tell(at(timedOut), new Outcome.Indeterminate(
          failures.explain("no answer within the request timeout", now)));
      timedOut++;
    }
    while (!waiting.isEmpty() && waiting.peek().deadline() - now <= 0) {
      PendingCommand command = waiting.poll();
      waitingBytes -= command.command().length;
      drop(command, new Outcome.Rejected(Outcome.Rejected.Reason.UNAVAILABLE,
          failures.explain("no node accepted it within the request timeout", now)));
    }
  }

  /** The time at which {@link #timeOut} must be called next. */
  long nextTimeout(long otherwise) {
    long at = Math.max(timedOut, head);
    if (at < end) {
      return NanoTime.earlier(otherwise, at(at).deadline());
    }
    return waiting.isEmpty() ? otherwise : NanoTime.earlier(otherwise, waiting.peek().deadline());
  }

  /** Gives up the session, and the commands that were sent in it. */
  void abandon(String detail) {
    for (long s = head; s < end; s++) {
      drop(at(s), new Outcome.Indeterminate(detail));
    }
    forgetSession();
  }

  /** Rejects the unsent commands with a deadline up to that one. */
  void refuse(String reason, long deadline) {
    while (!waiting.isEmpty() && waiting.peek().deadline() - deadline <= 0) {
      PendingCommand command = waiting.poll();
      waitingBytes -= command.command().length;
      drop(command, new Outcome.Rejected(Outcome.Rejected.Reason.UNAVAILABLE, reason));
    }
  }

  /** The client closes and does not wait any longer. */
  void close() {
    abandon("the client was closed before an answer came");
    for (PendingCommand command : waiting) {
      drop(command, new Outcome.Rejected(Outcome.Rejected.Reason.CLOSED, ClientCore.CLOSED));
    }
    waiting.clear();
    waitingBytes = 0;
  }

  private void drop(PendingCommand command, Outcome outcome) {
    tell(command, outcome);
    completions.free(command.command().length);
  }

  private void tell(PendingCommand command, Outcome outcome) {
    if (command.settle(outcome)) {
      completions.add(command);
    }
  }

  private void append(PendingCommand command) {
    if (end - head == ring.length) {
      grow();
    }
    ring[slot(end)] = command;
    end++;
  }

  private void grow() {
    PendingCommand[] wider = new PendingCommand[ring.length * 2];
    for (long s = head; s < end; s++) {
      wider[(int) (s & (wider.length - 1))] = at(s);
    }
    ring = wider;
  }

  private PendingCommand at(long sequence) {
    return ring[slot(sequence)];
  }

  private int slot(long sequence) {
    return (int) (sequence & (ring.length - 1));
  }
}
