package io.synod.server.resp;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.synod.api.message.CallerTime;
import io.synod.server.kv.CommandBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Commands that a connection has sent one after the other, and the positions of their replies.
 * Event loop only.
 */
final class RequestBatch {
  /** The most bytes that a command needs besides its own. */
  private static final int PER_COMMAND = 5;

  private final Deque<byte[]> commands = new ArrayDeque<>();
  private final Deque<PendingReply> slots = new ArrayDeque<>();
  private boolean writes;
  private long bytes;

  void add(byte[] command, boolean changes, PendingReply reply) {
    commands.add(command);
    slots.add(reply);
    reply.carries(command.length);
    writes |= changes;
    bytes += command.length + PER_COMMAND;
  }

  boolean isEmpty() {
    return commands.isEmpty();
  }

  int size() {
    return commands.size();
  }

  /** Whether the batch must go through the log. */
  boolean writes() {
    return writes;
  }

  long bytes() {
    return bytes;
  }

  /** Encodes the batch for a result of at most {@code room} bytes. */
  byte[] encode(long room) {
    return CommandBatch.encode(room, new ArrayList<>(commands));
  }

  /** The whole batch times out with its first command. */
  CallerTime.Limit limit(long timeoutNanos, long now) {
    PendingReply first = slots.element();
    return new CallerTime.Limit(NANOSECONDS.toMillis(timeoutNanos + first.extraNanos()),
        NANOSECONDS.toMillis(now - first.since()));
  }

  boolean startsWith(PendingReply reply) {
    return !slots.isEmpty() && slots.peek().belongsTo(reply);
  }

  /** Answers the first commands and removes them; returns the last reply that was completed. */
  PendingReply answer(CommandBatch.Result result) {
    PendingReply last = null;
    for (int i = 0; i < result.done(); i++) {
      last = slots.remove();
      last.complete(result.next());
      bytes -= commands.remove().length + PER_COMMAND;
    }
    return last;
  }

  List<PendingReply> slots() {
    return List.copyOf(slots);
  }
}
