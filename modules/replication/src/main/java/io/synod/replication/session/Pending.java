package io.synod.replication.session;

import io.synod.replication.log.LogEntry;
import io.synod.replication.machine.Deadline;
import java.util.Arrays;

/**
 * One of the {@link PendingCommands}. In this node's own session, the sequence is 0 until the
 * command is sent for the first time; a client numbers its commands itself.
 */
final class Pending {
  final int size;
  final Deadline deadline;
  Stage stage = Stage.ADMITTED;
  long sequence;
  /** The client has all results below this sequence. */
  long answered;
  /** The last sequence of the entry that it was sent in; 0 until then. */
  long lastOfEntry;
  /** Null when its time is over. */
  PendingCommands.Waiter waiter;
  /** Null for the usual one. */
  PendingCommands.Route route;

  /** The entry replaces the payload once the command is sent alone, because it may be large. */
  private byte[] payload;
  private byte[] entry;

  enum Stage {
    NEW,
    ADMITTED,
    /** It counts for the throttle. */
    ENTERED,
    /** A client's command was too late. Its withdrawal keeps the session free of gaps. */
    WITHDRAWN
  }

  Pending(long sequence, long answered, byte[] payload, Deadline deadline,
      PendingCommands.Waiter waiter) {
    this.sequence = sequence;
    this.answered = answered;
    this.payload = payload;
    this.size = LogEntry.COMMAND_HEADER + payload.length;
    this.deadline = deadline;
    this.waiter = waiter;
  }

  Pending by(PendingCommands.Route other) {
    route = other;
    return this;
  }

  /** Whether this node has put neither the command nor its withdrawal into the log. */
  boolean isOutside() {
    return stage == Stage.NEW || stage == Stage.ADMITTED;
  }

  void admitted(byte[] bytes) {
    stage = Stage.ADMITTED;
    payload = bytes;
  }

  /** The log gets a withdrawal in its place. */
  Pending withdraw(long session) {
    entry = LogEntry.withdrawal(session, sequence, answered);
    payload = null;
    return this;
  }

  /** Null if the command cannot be part of a run. */
  byte[] forRun() {
    return route == null ? payload : null;
  }

  /** Only when it has its sequence. */
  byte[] alone(long session) {
    if (entry == null) {
      entry = LogEntry.command(session, sequence, answered, payload);
      payload = null;
    }
    return entry;
  }

  /** The same command for another session of this node. */
  Pending unnumbered() {
    return new Pending(0, 0, entry == null ? payload
        : Arrays.copyOfRange(entry, LogEntry.COMMAND_HEADER, entry.length), deadline, waiter)
        .by(route);
  }
}
