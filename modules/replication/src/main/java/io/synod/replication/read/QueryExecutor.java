package io.synod.replication.read;

import io.synod.api.model.InstanceId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.StorageException;
import io.synod.replication.apply.UserCode;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Calls {@code query()} of the state machine. A read changes nothing, so an error in
 * {@code query()} is only reported to the caller of that read, unless the store has failed.
 */
public final class QueryExecutor {
  private static final long NOTE_NANOS = Duration.ofSeconds(10).toNanos();
  private static final byte[] EMPTY = new byte[0];

  private final NodeContext context;
  private final StateMachine machine;
  private final StateMachine.Context now;
  private final Supplier<InstanceId> applied;
  private long failures;
  private long notedNanos;

  public QueryExecutor(
      NodeContext context, StateMachine machine, StateMachine.Context now,
      Supplier<InstanceId> applied) {
    this.context = context;
    this.machine = machine;
    this.now = now;
    this.applied = applied;
  }

  InstanceId applied() {
    return applied.get();
  }

  ReadOutcome ask(byte[] query) {
    if (query == null) {
      return new ReadOutcome.Answer(applied.get(), EMPTY);
    }
    byte[] result;
    try {
      result = machine.query(now, ByteBuffer.wrap(query));
    } catch (Throwable e) { // errors too, such as a stack overflow or a full heap
      if (e instanceof UncheckedIOException io && io.getCause() instanceof StorageException) {
        throw io;
      }
      return failed(e);
    }
    if (result == null) {
      result = EMPTY;
    }
    int max = now.limits().resultBytes();
    return result.length <= max ? new ReadOutcome.Answer(applied.get(), result.clone())
        : new ReadOutcome.Failed("the result of query() has " + result.length
            + " bytes; the limit is " + max + ": ask for less at a time");
  }

  /**
   * A client may repeat a wrong query in a loop: each call is answered, but only one in ten seconds
   * is logged.
   */
  private ReadOutcome failed(Throwable thrown) {
    String what = UserCode.threw("query()", thrown);
    failures++;
    long time = context.clock().nanos();
    if (failures == 1 || time - notedNanos >= NOTE_NANOS) {
      notedNanos = time;
      context.log().warn("a read failed, the node continues: " + what + " (" + failures
          + " failed reads since the start); correct query() or the client that sent this query",
          thrown);
    }
    return new ReadOutcome.Failed(what);
  }
}
