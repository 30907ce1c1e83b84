package io.synod.replication.apply;

import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.api.replication.Limits;
import io.synod.api.replication.StateMachine;
import io.synod.legacy.OldLog;
import io.synod.legacy.OldSnapshot;
import io.synod.replication.log.LogKind;
import io.synod.replication.session.SessionTable;
import java.io.DataInputStream;
import java.io.IOException;

/** The beginning of a log that release a82f4a2 has written, if there is one. */
final class OldEntries {
  private final SessionTable sessions;
  private final long timeoutMillis;
  private LogKind kind = LogKind.EMPTY;
  /** The sessions while the log is {@link LogKind#OLD}; otherwise null. */
  private OldLog log;

  /** The position and the events are those of {@code current}. */
  private record OldContext(StateMachine.Context current, Limits limits, int logFormat)
      implements StateMachine.Context {
    @Override
    public InstanceId instance() {
      return current.instance();
    }

    @Override
    public long timeMillis() {
      return current.timeMillis();
    }

    @Override
    public int index() {
      return current.index();
    }

    @Override
    public void emit(byte[] event) {
      current.emit(event);
    }
  }

  /** {@code timeoutMillis} is the session timeout, which that release took from the node's file. */
  OldEntries(SessionTable sessions, long timeoutMillis) {
    this.sessions = sessions;
    this.timeoutMillis = timeoutMillis;
  }

  LogKind kind() {
    return kind;
  }

  /** Called once for each batch, in the order of the log. */
  boolean includes(Value batch) {
    if (kind != LogKind.NUMBERED) {
      enter(kind.after(batch));
    }
    return kind == LogKind.OLD;
  }

  /** Passes on the commands of an included batch that took effect in that release. */
  void apply(StateMachine.Context current, Value batch, OldLog.Commands commands) {
    if (log == null) {
      log = new OldLog(timeoutMillis, sessions.sweptAt());
      sessions.clear(0); // as after a snapshot of the old log
    }
    log.apply(current.instance(), current.timeMillis(), batch, (index, old, command) ->
        commands.apply(index, new OldContext(current, old.limits(), old.logFormat()), command));
  }

  /** No old entry can follow. */
  void end() {
    enter(LogKind.NUMBERED);
  }

  void enter(LogKind next) {
    kind = next;
    log = next == LogKind.OLD ? log : null;
  }

  /** Only while the log is old. */
  OldSnapshot snapshot(SnapshotHead head) {
    return new OldSnapshot(head.applied(), head.timeMillis(), head.eras(), log);
  }

  /** Reads the rest of an old snapshot up to {@code last}, as far as the application's state. */
  OldSnapshot restore(DataInputStream in, InstanceId last) throws IOException {
    OldSnapshot head = OldSnapshot.readFrom(in, last, timeoutMillis);
    log = head.log();
    enter(log.wasUsed() ? LogKind.OLD : LogKind.EMPTY);
    sessions.clear(kind == LogKind.OLD ? 0 : head.log().sweptAt());
    return head;
  }
}
