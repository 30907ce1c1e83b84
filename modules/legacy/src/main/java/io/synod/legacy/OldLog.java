package io.synod.legacy;

import io.synod.api.broadcast.Batch;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Value;
import io.synod.api.replication.Limits;
import io.synod.api.replication.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;

/**
 * The log of a82f4a2, called format 0: finds the commands that took effect in that release. An
 * entry is a kind (1 byte) and fields of 8 bytes:
 * <pre>
 * 0 command     session, sequence, answered, payload
 * 1 open        nonce; sessions get the numbers 1, 2, 3, ...
 * 2 keep alive  session
 * </pre>
 *
 * <p>Results are not kept: the clients of these sessions cannot connect to this release.
 */
public final class OldLog {
  /** What {@link StateMachine.Context#logFormat} returns for a command of this log. */
  public static final int FORMAT = 0;
  /** The longest value of the key-value service in this log, in bytes. */
  public static final int MAX_VALUE_BYTES = 64 << 20;

  private static final byte COMMAND = 0;
  private static final byte OPEN = 1;
  private static final byte KEEP_ALIVE = 2;
  private static final int ONE_FIELD = 1 + Long.BYTES;
  private static final int COMMAND_HEADER = 1 + 3 * Long.BYTES;
  private static final int MAX_UNANSWERED = 1 << 17;
  private static final long SWEEP_MILLIS = 1_000;

  private final TreeMap<Long, Session> sessions = new TreeMap<>();
  private final Limits limits;
  private long next = 1;
  private long sweptAt;

  /** Receives the commands that take effect. */
  public interface Commands {
    /** The command at position {@code index} of its instance. */
    void apply(int index, StateMachine.Context context, ByteBuffer command);
  }

  private record Context(InstanceId instance, long timeMillis, Limits limits)
      implements StateMachine.Context {
    @Override
    public int logFormat() {
      return FORMAT;
    }
  }

  private static final class Session {
    private long last;
    private long lastActive;
    private int unanswered;
  }

  /**
   * A log without sessions.
   *
   * @param timeoutMillis the session timeout, which that release took from the node's file
   * @param sweptAt the log time of the last search for unused sessions
   */
  public OldLog(long timeoutMillis, long sweptAt) {
    // There were no limits: what that release has acknowledged must not be refused now.
    this.limits =
        new Limits(timeoutMillis, Limits.MAX_RESULT_BYTES, Limits.MAX_BYTES, Limits.MAX_BYTES);
    this.sweptAt = sweptAt;
  }

  /** Whether the entry opens a session. No other format has an entry of this kind and length. */
  public static boolean isOpen(ByteBuffer entry) {
    return entry.remaining() == ONE_FIELD && entry.get(entry.position()) == OPEN;
  }

  /** Whether a session was ever opened; if not, no command has taken effect. */
  public boolean wasUsed() {
    return next > 1;
  }

  /** The log time of the last search for unused sessions. */
  public long sweptAt() {
    return sweptAt;
  }

  /** Applies a well-formed batch at that log time. Malformed entries have no effect. */
  public void apply(InstanceId instance, long timeMillis, Value batch, Commands commands) {
    Context context = new Context(instance, timeMillis, limits);
    Batch.forEach(batch, (index, entry) -> {
      if (takesEffect(entry, timeMillis)) {
        commands.apply(index, context, entry);
      }
    });
    if (timeMillis - sweptAt >= SWEEP_MILLIS) {
      sweptAt = timeMillis;
      sessions.values()
          .removeIf(session -> timeMillis - session.lastActive > limits.sessionTimeoutMillis());
    }
  }

  /** Updates the sessions; true for the next command of a session, whose payload then remains. */
  private boolean takesEffect(ByteBuffer entry, long now) {
    int length = entry.remaining();
    if (isOpen(entry)) {
      Session opened = new Session();
      opened.lastActive = now;
      sessions.put(next++, opened);
      return false;
    }
    byte kind = length < ONE_FIELD ? -1 : entry.get();
    boolean command = kind == COMMAND && length >= COMMAND_HEADER;
    Session session = command || kind == KEEP_ALIVE ? sessions.get(entry.getLong()) : null;
    if (session == null) {
      return false;
    }
    session.lastActive = now;
    return command && isNext(session, entry.getLong(), entry.getLong());
  }

  private static boolean isNext(Session session, long sequence, long answered) {
    long open = session.last + 1 - Math.max(0, answered);
    session.unanswered = (int) Math.max(0, Math.min(session.unanswered, open));
    if (sequence != session.last + 1 || session.unanswered >= MAX_UNANSWERED) {
      return false;
    }
    session.last++;
    session.unanswered++;
    return true;
  }

  /** Writes the sessions as that release did, with empty results. */
  void writeTo(DataOutputStream out) throws IOException {
    out.writeLong(next);
    out.writeLong(sweptAt);
    out.writeInt(sessions.size());
    for (Map.Entry<Long, Session> entry : sessions.entrySet()) {
      Session session = entry.getValue();
      out.writeLong(entry.getKey());
      out.writeLong(session.last);
      out.writeLong(session.lastActive);
      out.writeInt(session.unanswered);
      out.write(new byte[session.unanswered * (Long.BYTES + Integer.BYTES)]);
    }
  }

  static OldLog readFrom(DataInputStream in, long timeoutMillis) throws IOException {
    long next = in.readLong();
    OldLog log = new OldLog(timeoutMillis, in.readLong());
    log.next = next;
    for (int left = count(in, Integer.MAX_VALUE); left > 0; left--) {
      Session session = new Session();
      log.sessions.put(in.readLong(), session);
      session.last = in.readLong();
      session.lastActive = in.readLong();
      session.unanswered = count(in, MAX_UNANSWERED);
      for (int i = 0; i < session.unanswered; i++) {
        in.readLong(); // the instance of a result
        in.skipNBytes(count(in, Integer.MAX_VALUE));
      }
    }
    return log;
  }

  private static int count(DataInputStream in, int max) throws IOException {
    int count = in.readInt();
    if (count < 0 || count > max) {
      throw new IOException("the sessions in the snapshot are damaged: a count is " + count);
    }
    return count;
  }
}
