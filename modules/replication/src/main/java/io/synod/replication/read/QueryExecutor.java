package io.synod.replication.read;

import io.synod.api.model.InstanceId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.storage.StorageException;
import io.synod.replication.apply.MachineSide;
import io.synod.replication.apply.UserCode;
import io.synod.replication.machine.Call;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Calls {@code query()} of the state machine. A read changes nothing, so an error in
 * {@code query()} is only reported to the caller of that read, unless the store has failed.
 */
public final class QueryExecutor {
  private static final long NOTE_NANOS = Duration.ofSeconds(10).toNanos();
  private static final byte[] EMPTY = new byte[0];

  private final NodeContext context;
  private final MachineSide machine;
  private final LongSupplier nowMillis;
  private int running;
  private long failures;
  private long notedNanos;

  public QueryExecutor(NodeContext context, MachineSide machine, LongSupplier nowMillis) {
    this.context = context;
    this.machine = machine;
    this.nowMillis = nowMillis;
  }

  InstanceId applied() {
    return machine.applied();
  }

  /** Why a read that has its index is late. */
  String describeLag() {
    return machine.calls().describeLag();
  }

  boolean isHandedOver(long index) {
    return machine.handed().number() >= index;
  }

  /** Answers the read, or passes it to {@code withoutRoom} if its caller has none by then. */
  void ask(WaitingRead read, Consumer<WaitingRead> withoutRoom) {
    if (read.query() == null) {
      read.then().accept(new ReadOutcome.Answer(applied(), EMPTY));
    } else {
      running++;
      machine.calls().ask(new Query(read, withoutRoom));
    }
  }

  boolean isAnyWaiting() {
    return running > 0;
  }

  private final class Query extends Call {
    private final WaitingRead read;
    private final Consumer<WaitingRead> withoutRoom;
    private QueryContext now;
    private ReadOutcome outcome;
    private Throwable thrown;

    Query(WaitingRead read, Consumer<WaitingRead> withoutRoom) {
      this.read = read;
      this.withoutRoom = withoutRoom;
    }

    @Override
    protected String name() {
      return "query()";
    }

    @Override
    protected boolean begin() {
      if (!read.then().hasRoom()) {
        running--;
        withoutRoom.accept(read);
        return false;
      }
      read.then().starts();
      now = new QueryContext(machine.applier(), nowMillis.getAsLong());
      return true;
    }

    @Override
    protected void run() {
      byte[] result;
      try {
        result = Objects.requireNonNullElse(
            now.applier().machine().query(now, ByteBuffer.wrap(read.query())), EMPTY);
      } catch (Throwable e) { // errors too, such as a stack overflow or a full heap
        if (e instanceof UncheckedIOException io && io.getCause() instanceof StorageException) {
          throw io;
        }
        thrown = e;
        return;
      }
      int max = now.limits().resultBytes();
      outcome = result.length <= max ? new ReadOutcome.Answer(now.instance(), result.clone())
          : new ReadOutcome.Failed("the result of query() has " + result.length
              + " bytes; the limit is " + max + ": ask for less at a time");
    }

    @Override
    protected int resultBytes() {
      return outcome instanceof ReadOutcome.Answer answer ? answer.result().length : 0;
    }

    @Override
    protected void end(long usedNanos) {
      running--;
      read.then().accept(thrown == null ? outcome : failed(thrown));
    }

    @Override
    protected OptionalLong deadline() {
      return OptionalLong.of(read.deadlineNanos());
    }

    @Override
    protected void overdue(String why) {
      running--;
      read.then().accept(new ReadOutcome.Unavailable(why));
    }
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
