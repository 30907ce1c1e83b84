package io.synod.typed;

import io.synod.api.replication.StateMachine;
import io.synod.typed.cache.Leases;
import io.synod.typed.commit.Transactions;
import java.util.List;
import java.util.stream.IntStream;

/** One command while a replica applies it. All of it is equal at all replicas. For one thread. */
public final class Execution {
  private final Types<?> types;
  private final Tables tables;
  private final StateMachine.Context log;
  private final Repertoire allowed;
  private ReplicatedState next;

  Execution(Types<?> types, Tables tables, ReplicatedState before, StateMachine.Context log) {
    this.types = types;
    this.tables = tables;
    this.log = log;
    this.allowed = Repertoire.of(log);
    this.next = before.applied(log.tokenFloor());
  }

  public StateMachine.Context log() {
    return log;
  }

  public Context context() {
    return next.context(log.timeMillis());
  }

  /** Gives the context the next number, because applications make ids of it. */
  public void countAnotherCommand() {
    next = next.applied(log.tokenFloor());
  }

  /** The state if the command takes effect. */
  ReplicatedState after() {
    return next;
  }

  public byte[] encodeResult(Command<?, ?> command, Object result) {
    return types.use(codec -> codec.encodeResult(command, result, next.version(), allowed));
  }

  /** Whether that value has no number, so that only {@link #encodeResult} suits every level. */
  public static boolean needsDeclaredType(Object value) {
    return Undeclared.of(value).isPresent();
  }

  /** A command for {@link #tryOut}, which may put its collections into the state. */
  public Command<?, ?> copyOf(Command<?, ?> command) {
    return types.use(codec -> codec.decode(Command.class,
        codec.encode(command, next.version(), allowed), next.version(), allowed));
  }

  /** Lets a command that {@linkplain Housekeeping#prepares prepares} write, until it ends. */
  public void tryOut(Runnable change) {
    tables.tryOut(change);
  }

  /**
   * A state for {@link #tryOut}. It has copies of the fields, except for the tables and for those
   * that only Synod changes.
   */
  public Object copyOfState() {
    return types.use(codec -> {
      List<RecordField> fields = codec.fieldsOf(types.state());
      Object[] values = fields.stream().map(field -> field.held(next.state())).toArray();
      int[] copied = IntStream.range(0, values.length).filter(i -> !isShared(values[i])).toArray();
      Encoder out = new SnapshotEncoder(codec.forState(), next.version(), allowed)
          .with(SnapshotEncoder.Orders.KEPT);
      for (int i : copied) {
        out.field(fields.get(i), values[i]);
      }
      Decoder in = new SnapshotDecoder(codec.forState(), out.toBytes());
      for (int i : copied) {
        values[i] = fields.get(i).codec().read(in);
      }
      return codec.serializerOf(types.state()).create(values);
    });
  }

  private static boolean isShared(Object field) {
    return field == null || field instanceof Table<?, ?>
        || field instanceof Transactions || field instanceof Leases;
  }
}
