package io.synod.replication.session;

import io.synod.api.format.Feature;
import io.synod.api.replication.Outcome;
import io.synod.peers.retransmission.Retransmission;
import io.synod.replication.log.LogEntry;
import io.synod.replication.machine.Throttle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The commands of one session that this node has accepted and that are not decided yet, in order.
 * They enter the log as the {@link Throttle} allows. If sent commands are not decided for some
 * time, all of them are sent again.
 */
public final class PendingCommands {
  private final ArrayDeque<Pending> sent = new ArrayDeque<>();
  private final ArrayDeque<Pending> unsent = new ArrayDeque<>();
  private final LongSupplier session;
  private final Intake intake;
  private final Retransmission retransmission;
  private long last;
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
  }

  /**
   * One command. In this node's own session, the sequence is 0 until the command is sent for the
   * first time; a client numbers its commands itself.
   */
  public static final class Pending {
    private final int size;
    private final long deadlineNanos;
    private byte[] entry;
    private Stage stage = Stage.ADMITTED;
    private long sequence;
    private Waiter waiter;
    /** Null for the usual one. */
    private Route route;

    public Pending(long sequence, byte[] entry, long deadlineNanos, Waiter waiter) {
      this.sequence = sequence;
      this.entry = entry;
      this.size = entry.length;
      this.deadlineNanos = deadlineNanos;
      this.waiter = waiter;
    }

    Pending by(Route other) {
      route = other;
      return this;
    }

    long deadlineNanos() {
      return deadlineNanos;
    }

    void awaitAdmission() {
      stage = Stage.NEW;
    }

    /** {@code other} is null if the bytes stay. */
    void admitted(byte[] other) {
      stage = Stage.ADMITTED;
      entry = other == null ? entry : LogEntry.withPayload(entry, other);
    }
  }

  private enum Stage {
    NEW,
    ADMITTED,
    /** It counts for the throttle. */
    ENTERED,
    /** A client's command was too late. Its withdrawal keeps the session free of gaps. */
    WITHDRAWN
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

  /** The total size of these commands. */
  long bytes() {
    return bytes;
  }

  boolean hasUnsent() {
    return !unsent.isEmpty();
  }

  /** Sessions get the room in the log in the order of this time. There must be such a command. */
  long firstUnsentDeadline() {
    return unsent.element().deadlineNanos;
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
      last = pending.sequence;
    }
    bytes += pending.size;
    unsent.add(pending);
  }

  /** For a client's session: this command need not be sent. */
  void skip(long sequence) {
    last = sequence;
  }

  /** Sends the waiting commands in order, as long as the leader accepts them. */
  void sendPending() {
    if (!unsent.isEmpty()) {
      intake.throttle().review();
    }
    while (!unsent.isEmpty() && mayEnter(unsent.peek())) {
      Pending pending = unsent.peek();
      if (pending.stage == Stage.ADMITTED && !enter(pending)) {
        continue;
      }
      if (pending.route == null ? !intake.forwarder().offer(pending.entry)
          : !pending.route.send(pending.entry)) {
        break;
      }
      sent.add(unsent.poll());
    }
    if (!sent.isEmpty()) {
      retransmission.start();
    }
  }

  private boolean mayEnter(Pending pending) {
    return pending.stage == Stage.ADMITTED
        ? intake.throttle().hasRoom() && (pending.route == null || pending.route.isOpen())
        : pending.stage != Stage.NEW;
  }

  /** Returns false if it has rejected and removed the command, which is the first unsent one. */
  private boolean enter(Pending pending) {
    boolean isLate = intake.throttle().isTooLate(pending.deadlineNanos);
    if (isLate && pending.sequence == 0) {
      unsent.remove();
      bytes -= pending.size;
      timeOut(pending);
      return false;
    } else if (isLate && Feature.WITHDRAWALS.isIn(intake.level().getAsInt())) {
      pending.entry = LogEntry.withdrawal(pending.entry);
      pending.stage = Stage.WITHDRAWN;
      return true;
    } else if (pending.sequence == 0) {
      pending.sequence = ++last;
      long first = sent.isEmpty() ? pending.sequence : sent.peek().sequence;
      LogEntry.number(pending.entry, session.getAsLong(), pending.sequence, first);
    }
    pending.stage = Stage.ENTERED;
    intake.throttle().entered(pending.size);
    return true;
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

  /** The log has decided a command of this session. Called for each command in order. */
  boolean answered(long sequence, Outcome outcome) {
    ArrayDeque<Pending> queue = sent.isEmpty() ? unsent : sent;
    Pending head = queue.peek();
    if (head == null || head.sequence != sequence) {
      return false;
    }
    queue.poll();
    bytes -= head.size;
    if (head.stage == Stage.ENTERED) {
      intake.throttle().answered(head.size);
    }
    if (isEmpty()) {
      retransmission.stop();
    } else {
      retransmission.answered();
    }
    if (head.waiter != null) {
      head.waiter.answered(sequence, outcome);
    }
    return true;
  }

  /** Answers the commands that a snapshot contains, so that they need not be sent again. */
  void restored(Session state) {
    long sequence = firstSequence();
    for (Outcome outcome : state.keptFrom(sequence)) {
      if (!answered(sequence++, outcome)) {
        return;
      }
    }
  }

  /**
   * Ends the waiting for overdue commands. Commands that were sent are kept, because they may still
   * take effect.
   */
  void expireDeadlines(long now) {
    List<Pending> late = new ArrayList<>();
    for (Pending pending : sent) {
      if (pending.deadlineNanos - now > 0) {
        break;
      }
      late.add(pending);
    }
    Iterator<Pending> waiting = unsent.iterator();
    while (waiting.hasNext()) {
      Pending pending = waiting.next();
      if (pending.deadlineNanos - now > 0) {
        break;
      }
      late.add(pending);
      if (pending.sequence == 0) {
        waiting.remove();
        bytes -= pending.size;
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
        // A copy, because the entry with the old number may still wait in a queue.
        add(new Pending(0, pending.entry.clone(), pending.deadlineNanos, pending.waiter)
            .by(pending.route));
      }
    }
    unknown.forEach(pending -> pending.waiter.expired(pending.sequence));
  }

  /** The node stops. Rejects the commands of its own session that have not entered the log. */
  void rejectUnsent(Outcome rejection) {
    List<Pending> all = unsent.stream().filter(pending -> pending.sequence == 0).toList();
    unsent.removeIf(pending -> pending.sequence == 0);
    for (Pending pending : all) {
      bytes -= pending.size;
      pending.waiter.answered(0, rejection);
    }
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
