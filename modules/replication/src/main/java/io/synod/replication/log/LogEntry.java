package io.synod.replication.log;

import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.Limits;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * An entry of the log, as the replicated state machine writes it: a kind (1 byte), then the fields
 * of that kind, of 8 bytes each unless noted.
 * <pre>
 * command     session, sequence, answered, payload
 * open        nonce, session, applied
 * keep alive  session
 * limits      how often the limits were set before, then each field of {@link Limits}
 * skip        the instance of an earlier command, its position in the instance (4 bytes)
 * format      version (4 bytes)
 * too large   session, sequence, answered, the largest command that the leader accepts
 * note        the bytes of the state machine
 * origin      the bytes by which the state machine describes its initial state
 * verify      a random number, by which the node that has asked recognizes the entry
 * cluster     the id of the cluster; only the first such entry counts
 * goal        a {@link NumberedGoal}
 * run         a {@link CommandRun}
 * </pre>
 *
 * <p>The client has received all results below {@code answered}.
 */
public final class LogEntry {
  public static final byte COMMAND = 0;
  public static final byte OPEN = 1;
  public static final byte KEEP_ALIVE = 2;
  public static final byte LIMITS = 3;
  public static final byte SKIP = 4;
  public static final byte FORMAT = 5;
  public static final byte TOO_LARGE = 6;
  public static final byte ORIGIN = 20;
  public static final byte NOTE = 11;
  public static final byte VERIFY = 10;
  public static final byte CLUSTER = 12;
  public static final byte GOAL = 13;
  public static final byte RUN = 14;

  static final int SEQUENCE_AT = 1 + Long.BYTES;
  public static final int COMMAND_HEADER = 1 + 3 * Long.BYTES;
  static final int TOO_LARGE_LENGTH = COMMAND_HEADER + Long.BYTES;
  static final int SKIP_LENGTH = 1 + Long.BYTES + Integer.BYTES;
  static final int FORMAT_LENGTH = 1 + Integer.BYTES;
  static final int OPEN_LENGTH = 1 + 3 * Long.BYTES;
  public static final int LIMITS_LENGTH = 1 + 4 * Long.BYTES + Integer.BYTES;

  private LogEntry() {}

  public static byte[] command(long session, long sequence, long answered, byte[] payload) {
    byte[] entry = new byte[COMMAND_HEADER + payload.length];
    // Directly after the allocation, so that the JVM does not fill the array with zeros first.
    System.arraycopy(payload, 0, entry, COMMAND_HEADER, payload.length);
    ByteBuffer.wrap(entry).put(COMMAND).putLong(session).putLong(sequence).putLong(answered);
    return entry;
  }

  public static byte[] origin(byte[] description) {
    return ByteBuffer.allocate(1 + description.length).put(ORIGIN).put(description).array();
  }

  /** The bytes that a client has submitted; empty if the entry is not a command. */
  public static Optional<ByteBuffer> payload(ByteBuffer entry) {
    int at = entry.position();
    return entry.get(at) != COMMAND ? Optional.empty()
        : Optional.of(entry.slice(at + COMMAND_HEADER, entry.remaining() - COMMAND_HEADER));
  }

  /**
   * Takes the place of a command that is larger than the leader accepts. It counts as rejected,
   * because a session has no gaps: without an entry, all later commands of the session would wait.
   */
  public static byte[] tooLarge(byte[] command, long limit) {
    return ByteBuffer.allocate(TOO_LARGE_LENGTH).put(command, 0, COMMAND_HEADER)
        .put(0, TOO_LARGE).putLong(limit).array();
  }

  /** Takes the place of a command that its client gives up: the limit is no byte at all. */
  public static byte[] withdrawal(long session, long sequence, long answered) {
    return withdrawal(command(session, sequence, answered, new byte[0]));
  }

  public static byte[] withdrawal(byte[] command) {
    return tooLarge(command, 0);
  }

  /** For a valid entry. */
  public static boolean isWithdrawal(byte[] entry) {
    return entry[0] == TOO_LARGE && ByteBuffer.wrap(entry).getLong(COMMAND_HEADER) == 0;
  }

  /**
   * Opens that session, unless a session was closed after {@code applied}, the last instance that
   * the requesting node had applied: then this may be a late duplicate that would open the closed
   * session again.
   *
   * @param session a random number, because everyone who knows it can use the session
   */
  public static byte[] open(long nonce, long session, InstanceId applied) {
    return ByteBuffer.allocate(OPEN_LENGTH).put(OPEN).putLong(nonce).putLong(session)
        .putLong(applied.number()).array();
  }

  /** Sets the limits, if they have been set {@code setBefore} times before. */
  public static byte[] limits(long setBefore, Limits limits) {
    return ByteBuffer.allocate(LIMITS_LENGTH).put(LIMITS).putLong(setBefore)
        .putLong(limits.sessionTimeoutMillis()).putInt(limits.resultBytes())
        .putLong(limits.keptResultBytes()).putLong(limits.dataBytes()).array();
  }

  /** The limits after the first two fields; refuses values out of range. */
  public static Limits limits(ByteBuffer entry) {
    return new Limits(entry.getLong(), entry.getInt(), entry.getLong(), entry.getLong());
  }

  /**
   * From here on the log may contain entries of all kinds up to that version; see
   * {@link LogFormatUpgrade}.
   */
  public static byte[] format(int version) {
    return ByteBuffer.allocate(FORMAT_LENGTH).put(FORMAT).putInt(version).array();
  }

  /** Says that all replicas skip the command at that position, which is in an earlier instance. */
  public static byte[] skip(LogPosition position) {
    return ByteBuffer.allocate(SKIP_LENGTH).put(SKIP)
        .putLong(position.instance().number()).putInt(position.index()).array();
  }

  public static byte[] note(byte[] content) {
    return ByteBuffer.allocate(1 + content.length).put(NOTE).put(content).array();
  }

  /** The position after the first field. */
  public static LogPosition skip(ByteBuffer entry) {
    return new LogPosition(InstanceId.of(entry.getLong()), entry.getInt());
  }

  /** Makes each replica hash its state at this position; see {@code StateVerifier}. */
  public static byte[] verify(long request) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(VERIFY).putLong(request).array();
  }

  public static byte[] cluster(ClusterId id) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(CLUSTER).putLong(id.number()).array();
  }

  public static byte[] keepAlive(long session) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(KEEP_ALIVE).putLong(session).array();
  }

  /** An entry that every release accepts and ignores: limits that follow no setting of them. */
  public static byte[] withoutEffect() {
    return limits(-1, Limits.DEFAULT);
  }

  public static long session(byte[] command) {
    return ByteBuffer.wrap(command).getLong(1);
  }

  static long answered(byte[] command) {
    return ByteBuffer.wrap(command).getLong(SEQUENCE_AT + Long.BYTES);
  }

  /** Whether a valid entry has one or more commands of a user. */
  public static boolean hasCommands(byte[] entry) {
    return entry[0] == COMMAND || entry[0] == RUN;
  }

  public static long sequence(byte[] command) {
    return ByteBuffer.wrap(command).getLong(SEQUENCE_AT);
  }
}
