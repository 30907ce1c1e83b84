package io.synod.replication.session;

import io.synod.api.broadcast.TotalOrderBroadcast.RunLimit;
import io.synod.api.format.Feature;
import io.synod.api.model.Invariant;
import io.synod.api.replication.Outcome;
import io.synod.peers.retransmission.Retransmission;
import io.synod.replication.log.CommandRun;
import io.synod.replication.machine.Throttle;
import io.synod.replication.session.Pending.Stage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The commands of one session that this node has accepted and that are not decided yet, in order.
 * They enter the log as the {@link Throttle} allows, and those that wait together as one {@link
 * CommandRun}. If sent commands are not decided for some time, all of them are sent again.
 */
public final class PendingCommands {
  private static final Outcome STOPPING =
      new Outcome.Rejected(Outcome.Rejected.Reason.CLOSED, "the node is stopped");

  private final ArrayDeque<Pending> sent = new ArrayDeque<>();
  private final ArrayDeque<Pending> unsent = new ArrayDeque<>();
  private final LongSupplier session;
  private final Intake intake;
  private final Retransmission retransmission;
  /** The highest sequence that a command has got. */
  private long last;
  /** The size of the commands in both queues. */
  private long bytes;

  /**
   * The caller that waits for a command. One of these methods is called; {@link #answered} may
   * still follow {@link #timedOut}.
   */
  public interface Waiter {
    void answered(long sequence, Outcome outcome);

    /** The session has expired: the result of the command is unknown. */
    void expired(long sequence);

    /**
     * There was no answer in time; {@code sent} tells whether the command may still take effect.
     */
    void timedOut(long sequence, boolean sent);

    /** {@link Long#MAX_VALUE} unless the caller's client is closing. */
    default long nanosUntilClose() {
      return Long.MAX_VALUE;
    }
  }

  /** The way of a command that does not go to whichever node leads. */
  interface Route {
    /** Whether the command may get its number. From then on the log must decide about it. */
    boolean isOpen();

    boolean send(byte[] entry);
  }

  /** Creates a retransmission that runs {@code resend}. */
  public interface RetransmissionFactory {
    Retransmission create(Runnable resend);
  }

  PendingCommands(LongSupplier session, long firstSequence, Intake intake) {
    this.session = session;
    this.last = firstSequence - 1;
    this.intake = intake;
    this.retransmission = intake.retransmissions().create(this::again);
  }

  boolean isEmpty() {
    return sent.isEmpty() && unsent.isEmpty();
  }

  /** The number of commands, including those whose caller no longer waits. */
  int size() {
    return sent.size() + unsent.size();
  }

  /** The total size of the pending commands. */
  long bytes() {
    return bytes;
  }

  boolean hasUnsent() {
    return !unsent.isEmpty();
  }

  /**
   * When the first unsent command was made; there must be one. Sessions get room in the log in the
   * order of this time.
   */
  long firstUnsentSince() {
    return unsent.element().deadline.since();
  }

  /** For a client's session: the sequence that the next command must have. */
  long nextSequence() {
    return last + 1;
  }

  long firstSequence() {
    Pending first = sent.isEmpty() ? unsent.peek() : sent.peek();
    return first == null ? last + 1 : first.sequence;
  }

  void add(Pending pending) {
    if (pending.sequence != 0) {
      Invariant.atLeast(pending.sequence - last, 1, "the step to a session's next command");
      last = pending.sequence;
    }
    bytes += pending.size;
    unsent.add(pending);
  }

  /** That command has left its queue. */
  private void removed(Pending pending) {
    bytes -= pending.size;
    Invariant.atLeast(bytes, 0, "bytes of a session's commands");
    if (bytes != 0 && isEmpty()) {
      throw Invariant.broken("session %s has no command, but %s bytes", session.getAsLong(), bytes);
    }
  }

  /** For a client's session: this command need not be sent. */
  void skip(long sequence) {
    last = sequence;
  }

  /** Sends the waiting commands in order, as long as the leader accepts them. */
  void sendPending() {
    sendUpTo(OptionalLong.empty());
  }

  /**
   * Sends the waiting commands, but under overload only those that were made up to
   * {@code othersSince}, the time of another session's oldest command. Returns whether it has
   * stopped for that reason.
   */
  boolean sendUpTo(OptionalLong othersSince) {
    if (!unsent.isEmpty()) {
      intake.throttle().review();
    }
    boolean yields = false;
    while (!unsent.isEmpty()) {
      Pending first = unsent.peek();
      if (first.isOutside() && intake.throttle().isClosed()) {
        turnAway();
        break;
      } else if (first.stage == Stage.ADMITTED && isTooLate(first) && giveUp(first)) {
        continue;
      } else if (first.stage == Stage.ADMITTED && mayEnter(first)) {
        yields = isAfter(first, othersSince);
        if (!yields) {
          markEntered(first);
        }
      }
      if (first.isOutside() || !sendFrom(first, othersSince)) {
        break;
      }
    }
    if (!sent.isEmpty()) {
      retransmission.start();
    }
    return yields;
  }

  /** A quick state machine gains more from long runs than its callers from an exact order. */
  private boolean isAfter(Pending pending, OptionalLong othersSince) {
    return othersSince.isPresent() && intake.throttle().isFull()
        && pending.deadline.since() - othersSince.getAsLong() > 0;
  }

  /**
   * Sends {@code first}, in a run if possible. The rest of the run enters the log only if the entry
   * is accepted, so that those commands can still be rejected.
   */
  private boolean sendFrom(Pending first, OptionalLong othersSince) {
    List<byte[]> run = unsent.size() > 1 ? nextRun(othersSince) : List.of();
    byte[] entry = run.size() < 2 ? first.alone(session.getAsLong())
        : CommandRun.of(session.getAsLong(), first.sequence, first.answered, run);
    if (first.route == null ? !intake.forwarder().offer(entry) : !first.route.send(entry)) {
      return false;
    }
    first.lastOfEntry = first.sequence + Math.max(0, run.size() - 1);
    sent.add(unsent.remove());
    for (int i = 1; i < run.size(); i++) {
      Pending next = unsent.remove();
      if (next.stage == Stage.ADMITTED) {
        markEntered(next);
      }
      next.lastOfEntry = first.lastOfEntry;
      sent.add(next);
    }
    return true;
  }

  /**
   * The payloads of as many of the first unsent commands as may share an entry. A run is repeated
   * as it was, so that the leader knows the copy by its bytes.
   */
  private List<byte[]> nextRun(OptionalLong othersSince) {
    RunLimit limit = intake.runLimit();
    int most = Math.min(unsent.size(), limit.commands());
    List<byte[]> run = new ArrayList<>(most);
    long size = CommandRun.HEADER;
    long room = intake.throttle().room();
    long lastOfEntry = unsent.element().lastOfEntry;
    for (Pending next : unsent) {
      byte[] payload = next.lastOfEntry == lastOfEntry ? next.forRun() : null;
      boolean mayGo = next.stage == Stage.ENTERED || next.stage == Stage.ADMITTED && room-- > 0
          && !intake.throttle().isClosed() && !isTooLate(next) && !isAfter(next, othersSince);
      if (payload == null || !mayGo || run.size() == most
          || size + CommandRun.sizeOf(payload) > limit.bytes()) {
        break;
      }
      size += CommandRun.sizeOf(payload);
      run.add(payload);
    }
    return run;
  }

  private boolean mayEnter(Pending pending) {
    return intake.throttle().room() > 0 && (pending.route == null || pending.route.isOpen());
  }

  private boolean isTooLate(Pending pending) {
    return intake.throttle().isTooLate(pending.deadline,
        pending.waiter == null ? Long.MAX_VALUE : pending.waiter.nanosUntilClose());
  }

  /**
   * Rejects the first unsent command. Another node may have a copy of a client's command, so the
   * log must decide about that one. Returns false if the log cannot do so yet.
   */
  private boolean giveUp(Pending first) {
    if (first.sequence == 0) {
      removed(unsent.remove());
      timeOut(first);
    } else if (Feature.WITHDRAWALS.isIn(intake.level().getAsInt())) {
      first.withdraw(session.getAsLong()).stage = Stage.WITHDRAWN;
    } else {
      return false;
    }
    return true;
  }

  /**
   * The node closes, and no further command enters. A client is sent to another node when it has
   * the outcomes of those that have entered, because it leaves the connection at once.
   */
  private void turnAway() {
    if (unsent.element().sequence == 0) {
      rejectUnsent();
    } else if (sent.isEmpty()) {
      timeOut(unsent.element());
    }
  }

  private void markEntered(Pending pending) {
    if (pending.sequence == 0) {
      pending.sequence = ++last;
      pending.answered = sent.isEmpty() ? pending.sequence : sent.peek().sequence;
    }
    pending.stage = Stage.ENTERED;
    intake.throttle().entered(pending.size);
  }

  /** Puts all commands that were sent but not decided back at the front of the queue. */
  void rewind() {
    while (!sent.isEmpty()) {
      unsent.addFirst(sent.pollLast());
    }
  }

  private void again() {
    rewind();
    sendPending();
    if (isEmpty()) {
      retransmission.stop();
    }
  }

  /** The log has decided commands of this session. Returns whether one of them was waiting. */
  boolean answered(long sequence, List<Outcome> outcomes) {
    boolean wasWaiting = false;
    for (int i = 0; i < outcomes.size(); i++) {
      wasWaiting |= answered(sequence + i, outcomes.get(i));
    }
    if (wasWaiting && isEmpty()) {
      retransmission.stop();
    } else if (wasWaiting) {
      retransmission.answered();
    }
    return wasWaiting;
  }

  private boolean answered(long sequence, Outcome outcome) {
    ArrayDeque<Pending> queue = sent.isEmpty() ? unsent : sent;
    Pending head = queue.peek();
    if (head == null || head.sequence != sequence) {
      return false;
    }
    queue.poll();
    removed(head);
    if (head.stage == Stage.ENTERED) {
      intake.throttle().answered(head.size);
    }
    if (head.waiter != null) {
      head.waiter.answered(sequence, outcome);
    }
    return true;
  }

  /** Answers the commands that a snapshot contains, so that they need not be sent again. */
  void restored(Session state) {
    answered(firstSequence(), state.keptFrom(firstSequence()));
  }

  /**
   * Ends the waiting for overdue commands. Commands that were sent are kept, because they may still
   * take effect.
   */
  void expireDeadlines(long now) {
    List<Pending> late = new ArrayList<>();
    for (Pending pending : sent) {
      if (pending.deadline.keptUntil() - now > 0) {
        break;
      }
      late.add(pending);
    }
    Iterator<Pending> waiting = unsent.iterator();
    while (waiting.hasNext()) {
      Pending pending = waiting.next();
      if (pending.deadline.keptUntil() - now > 0) {
        break;
      }
      late.add(pending);
      if (pending.sequence == 0) {
        waiting.remove();
        removed(pending);
      }
    }
    late.forEach(PendingCommands::timeOut);
  }

  private static void timeOut(Pending pending) {
    Waiter waiter = pending.waiter;
    if (waiter != null) {
      pending.waiter = null;
      waiter.timedOut(pending.sequence, pending.stage == Stage.ENTERED);
    }
  }

  /**
   * The session has expired. The result of the commands below {@code notAppliedFrom} is unknown.
   * The others stay, to be sent in a new session, unless their callers no longer wait.
   */
  void expired(long notAppliedFrom) {
    rewind();
    List<Pending> all = List.copyOf(unsent);
    drop();
    last = 0;
    List<Pending> unknown = new ArrayList<>();
    for (Pending pending : all) {
      if (pending.waiter != null && pending.sequence != 0 && pending.sequence < notAppliedFrom) {
        unknown.add(pending);
      } else if (pending.waiter != null && pending.sequence == 0) {
        add(pending);
      } else if (pending.waiter != null) {
        add(pending.unnumbered());
      }
    }
    unknown.forEach(pending -> pending.waiter.expired(pending.sequence));
  }

  /** The node stops. Rejects the commands of its own session that have not entered the log. */
  void rejectUnsent() {
    List<Pending> all = unsent.stream().filter(pending -> pending.sequence == 0).toList();
    for (int i = 0; i < all.size(); i++) {
      removed(unsent.removeLast()); // commands get their numbers in order
    }
    all.forEach(pending -> pending.waiter.answered(0, STOPPING));
  }

  /** Whether a caller waits for a command. */
  boolean isAwaited() {
    return Stream.concat(sent.stream(), unsent.stream()).anyMatch(each -> each.waiter != null);
  }

  /** Removes all commands without calling their waiters; returns their number. */
  int drop() {
    int dropped = sent.size() + unsent.size();
    retransmission.stop();
    Stream.concat(sent.stream(), unsent.stream()).filter(each -> each.stage == Stage.ENTERED)
        .forEach(each -> intake.throttle().dropped(each.size));
    sent.clear();
    unsent.clear();
    bytes = 0;
    return dropped;
  }
}
