package io.synod.server.resp;

import io.synod.api.message.CallerTime;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.runtime.node.TimedCommands;
import io.synod.server.kv.CommandBatch;
import io.synod.server.kv.Reply;
import java.util.function.Consumer;

/**
 * Sends the commands of one connection to one shard, one batch at a time. Each batch says how many
 * bytes of replies there is space for, and waits until the port has this memory. So replies never
 * need more memory than is reserved. Event loop only.
 */
final class BatchSender {
  private static final int LEAST_ROOM = 16 << 10;
  private static final int ROOM_PER_COMMAND = 64;

  private final RespConnection connection;
  private final SharedWrites writes;
  private final RespConfig config;
  private final PortMemory memory;
  private RequestBatch gathered = new RequestBatch();
  private Sent sent;
  private boolean atNode;
  private long room = LEAST_ROOM;
  private ServiceState service;
  /** Later stale reads must not show an older state than a reply has. */
  private InstanceId seen = InstanceId.NONE;

  /**
   * A batch that waits for memory or for the node's answer.
   *
   * @param charge the bytes of the port's memory that it uses
   */
  private record Sent(RequestBatch batch, ReadMode mode, long room, long charge) {}

  BatchSender(
      RespConnection connection, SharedWrites writes, RespConfig config, PortMemory memory) {
    this.connection = connection;
    this.writes = writes;
    this.config = config;
    this.memory = memory;
  }

  /** The following batches go to this replica. */
  void use(ServiceState replica) {
    service = replica;
  }

  ServiceState service() {
    return service;
  }

  /** Whether one more command may join the next batch; otherwise it must wait. */
  boolean accepts(long bytes, boolean writes) {
    return sent == null && (gathered.isEmpty()
        || gathered.size() < config.maxOutstanding()
            && gathered.bytes() + bytes <= config.maxCommand()
            && (gathered.writes() || !writes)); // a batch of reads only needs no log entry
  }

  void add(byte[] command, boolean writes, PendingReply reply) {
    gathered.add(command, writes, reply);
  }

  boolean isIdle() {
    return sent == null && gathered.isEmpty();
  }

  boolean isSending() {
    return sent != null;
  }

  /** Drops the commands that were not sent yet. */
  void drop() {
    gathered = new RequestBatch();
  }

  /** Sends the next batch, unless the node still has to answer one. */
  void send(ReadMode mode) {
    if (sent != null || gathered.isEmpty()) {
      return;
    }
    long wanted = room + (long) ROOM_PER_COMMAND * gathered.size();
    // Until they are answered, commands exist twice, and so may a reply that is converted.
    Sent next = new Sent(gathered, mode, wanted, 2 * (gathered.bytes() + wanted));
    sent = next;
    atNode = false;
    gathered = new RequestBatch();
    if (memory.take(next.charge, () -> connection.execute(() -> granted(next)))) {
      submit(next);
    }
  }

  private void granted(Sent batch) {
    if (batch == sent) {
      submit(batch);
    } else {
      memory.give(batch.charge);
    }
  }

  private void submit(Sent next) {
    atNode = true;
    byte[] encoded = next.batch.encode(next.room);
    if (next.batch.writes()) {
      CallerTime.Limit limit = next.batch.limit(config.timeoutNanos(), System.nanoTime());
      writes.submit(service.node(), new TimedCommands.Command(encoded, limit),
          (outcome, failure) -> connection.execute(() -> submitted(next, outcome, failure)));
    } else {
      service.node().read(next.mode, seen, encoded).whenComplete(
          (outcome, failure) -> connection.execute(() -> read(next, outcome, failure)));
    }
  }

  private void submitted(Sent batch, Outcome outcome, Throwable failure) {
    if (outcome instanceof Outcome.Applied applied) {
      answered(batch, applied.result(), applied.instance());
    } else if (outcome instanceof Outcome.ResultDropped dropped) {
      byte[] error = Reply.error(
          "ERR the command was done, but its reply is not available: " + dropped.detail());
      failed(batch, reply -> reply.complete(error));
    } else if (outcome instanceof Outcome.Rejected rejected) {
      failed(batch, reply -> reject(reply, rejected));
    } else if (outcome instanceof Outcome.Indeterminate indeterminate) {
      failed(batch, reply -> reply.outcomeUnknown(indeterminate.detail()));
    } else {
      failed(batch, reply -> reply.outcomeUnknown("" + failure));
    }
  }

  private static void reject(PendingReply reply, Outcome.Rejected rejected) {
    String why = rejected.detail();
    switch (rejected.reason()) {
      case OVERLOADED -> reply.complete(Reply.error("BUSY nothing was done, try again: " + why));
      case TOO_LARGE -> reply.complete(Reply.error("ERR request too large: " + why));
      case UNAVAILABLE, CLOSED -> reply.nothingDone(why);
      default -> reply.complete(Reply.error("ERR nothing was done: " + why));
    }
  }

  private void read(Sent batch, ReadOutcome outcome, Throwable failure) {
    if (outcome instanceof ReadOutcome.Answer answer) {
      answered(batch, answer.result(), answer.index());
    } else if (outcome instanceof ReadOutcome.Failed failed) {
      byte[] error = Reply.error("ERR nothing was done: " + failed.detail());
      failed(batch, reply -> reply.complete(error));
    } else {
      String detail = outcome instanceof ReadOutcome.Unavailable unavailable
          ? unavailable.detail() : "" + failure;
      failed(batch, reply -> reply.outcomeUnknown(detail));
    }
  }

  private void answered(Sent batch, byte[] bytes, InstanceId index) {
    if (batch != sent) {
      memory.give(batch.charge);
      return;
    }
    if (!CommandBatch.isResult(bytes)) {
      failed(batch, reply -> reply.complete(bytes));
      return;
    }
    CommandBatch.Result result = new CommandBatch.Result(bytes);
    if (result.done() == 0 && result.needed() <= batch.room) {
      failed(batch, reply -> reply.outcomeUnknown("the node answered no command"));
      return;
    }
    seen = InstanceId.max(seen, index);
    PendingReply last = batch.batch.answer(result);
    if (last != null) {
      connection.hold(last, bytes.length);
    }
    room = Math.max(result.needed(),
        Math.max(LEAST_ROOM, Math.min(config.maxOutput(), 2L * bytes.length)));
    if (!batch.batch.isEmpty()) {
      gathered = batch.batch; // the commands that are left
    }
    end(batch);
  }

  private void failed(Sent batch, Consumer<PendingReply> error) {
    if (batch == sent) {
      batch.batch.slots().forEach(error);
    }
    end(batch);
  }

  private void end(Sent batch) {
    memory.give(batch.charge);
    if (batch == sent) {
      sent = null;
      connection.advance();
    }
  }

  /**
   * The first unanswered request is late. If this sender has it, its whole batch gets an error, and
   * a later answer is ignored.
   */
  void timeOut(PendingReply late, String detail) {
    if (sent != null && sent.batch.startsWith(late)) {
      Consumer<PendingReply> error = atNode ? reply -> reply.outcomeUnknown(detail)
          : reply -> reply.nothingDone("the port has no memory left (synod.resp.max-memory)");
      sent.batch.slots().forEach(error);
      sent = null; // its memory is released when the node answers
    } else if (gathered.startsWith(late)) {
      gathered.slots().forEach(reply -> reply.nothingDone(detail));
      drop();
    }
  }

  /** The connection is closed. */
  void close() {
    sent = null;
    drop();
  }
}
