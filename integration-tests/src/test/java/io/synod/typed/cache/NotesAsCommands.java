package io.synod.typed.cache;

import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.StateMachine;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * The oracles of the simulator know only commands. So here a query asks a replica for its note,
 * and a command carries it. Each replica believes that it leads, which must be safe.
 */
final class NotesAsCommands extends ForwardingStateMachine {
  private static final byte MARK = -1;

  private final StateMachine inner = Tally.machine(CachingClients.TERMS);
  private final Consumer<byte[]> submit;

  NotesAsCommands(Consumer<byte[]> submit) {
    this.submit = submit;
  }

  /** The query for a replica whose clock shows that time. */
  static byte[] tick(long nanos) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(MARK).putLong(nanos).array();
  }

  @Override
  protected StateMachine inner() {
    return inner;
  }

  @Override
  public byte[] query(StateMachine.Context context, ByteBuffer query) {
    if (query.get(query.position()) != MARK) {
      return inner.query(context, query);
    }
    inner.note(new AsLeader(query.getLong(query.position() + 1))).ifPresent(
        note -> submit.accept(ByteBuffer.allocate(1 + note.length).put(MARK).put(note).array()));
    return new byte[0];
  }

  @Override
  public byte[] apply(StateMachine.Context context, ByteBuffer command) {
    if (command.get(command.position()) != MARK) {
      return inner.apply(new At(context.instance(), context.timeMillis(), 0, 3), command);
    }
    inner.applyNote(command.position(command.position() + 1));
    return new byte[0];
  }
}
