package io.synod.typed;

import io.synod.api.replication.StateMachine;
import io.synod.typed.cache.Leases;
import io.synod.typed.codec.AllowedValues;
import io.synod.typed.codec.Codec;
import io.synod.typed.codec.ReplicatedState;
import io.synod.typed.commit.Transactions;

/** One command while a replica applies it. All of it is equal at all replicas. For one thread. */
public final class Execution {
  private final Types<?> types;
  private final Tables tables;
  private final StateMachine.Context log;
  private final AllowedValues allowed;
  private ReplicatedState next;

  Execution(Types<?> types, Tables tables, ReplicatedState before, StateMachine.Context log) {
    this.types = types;
    this.tables = tables;
    this.log = log;
    this.allowed = AllowedValues.of(log);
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
    return Codec.isUndeclared(value);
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
    return types.use(
        codec -> codec.copy(next.state(), field -> !isShared(field), next.version(), allowed));
  }

  private static boolean isShared(Object field) {
    return field == null || field instanceof Table<?, ?>
        || field instanceof Transactions || field instanceof Leases;
  }
}
