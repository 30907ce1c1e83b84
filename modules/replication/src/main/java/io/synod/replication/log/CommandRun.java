package io.synod.replication.log;

import io.synod.api.broadcast.Batch;
import io.synod.api.model.Value;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * A {@link LogEntry} with consecutive commands of one session. It has the header of the first one,
 * their number (2 bytes), and each payload after its length (2 bytes). Each command still has a
 * position of its own in the instance.
 */
public final class CommandRun {
  /** A batch should have room for several runs, and a length must fit into two bytes. */
  public static final int MOST_COMMANDS = 128;
  public static final int MOST_BYTES = 32 << 10;
  public static final int HEADER = LogEntry.COMMAND_HEADER + Character.BYTES;

  private CommandRun() {}

  /** Receives commands, between position and limit of a buffer that is reused. */
  public interface Visitor {
    void command(int position, long session, long sequence, ByteBuffer payload);
  }

  /** The bytes that this command takes in a run. */
  public static int sizeOf(byte[] payload) {
    return Character.BYTES + payload.length;
  }

  /** The payloads must be within the limits of this class. */
  public static byte[] of(long session, long sequence, long answered, List<byte[]> payloads) {
    int size = HEADER;
    for (byte[] payload : payloads) {
      size += sizeOf(payload);
    }
    ByteBuffer out = ByteBuffer.allocate(size).put(LogEntry.RUN).putLong(session).putLong(sequence)
        .putLong(answered).putChar((char) payloads.size());
    for (byte[] payload : payloads) {
      out.putChar((char) payload.length).put(payload);
    }
    return out.array();
  }

  /** Whether the bytes between position and limit are a run. Does not change them. */
  static boolean isWellFormed(ByteBuffer entry) {
    int start = entry.position();
    if (entry.remaining() < HEADER || entry.remaining() > MOST_BYTES
        || entry.get(start) != LogEntry.RUN) {
      return false;
    }
    int count = entry.getChar(start + LogEntry.COMMAND_HEADER);
    long sequence = entry.getLong(start + LogEntry.SEQUENCE_AT);
    int at = start + HEADER;
    int found = 0;
    for (; found < count && at <= entry.limit() - Character.BYTES; found++) {
      at += Character.BYTES + entry.getChar(at);
    }
    return found == count && at == entry.limit() && count > 0 && count <= MOST_COMMANDS
        && sequence > 0 && sequence + count > 0;
  }

  /** How many positions of its instance these bytes take. That depends on them alone. */
  public static int positions(ByteBuffer entry) {
    return isWellFormed(entry) ? entry.getChar(entry.position() + LogEntry.COMMAND_HEADER) : 1;
  }

  /** As how many commands a valid entry of any kind counts. */
  public static int count(byte[] entry) {
    return entry[0] == LogEntry.RUN ? ByteBuffer.wrap(entry).getChar(LogEntry.COMMAND_HEADER) : 1;
  }

  /** An entry for each command of a valid run; any other entry stays as it is. */
  public static List<byte[]> split(byte[] entry) {
    if (entry[0] != LogEntry.RUN) {
      return List.of(entry);
    }
    List<byte[]> single = new ArrayList<>();
    forEach(0, ByteBuffer.wrap(entry), (position, session, sequence, payload) -> {
      byte[] bytes = new byte[payload.remaining()];
      payload.get(bytes);
      single.add(LogEntry.command(session, sequence, LogEntry.answered(entry), bytes));
    });
    return single;
  }

  /** Visits all commands of a batch, alone or in runs, whether or not they have had an effect. */
  public static void forEach(Value batch, Visitor visitor) {
    int[] next = {0};
    Batch.forEach(batch, (index, entry) -> {
      int at = entry.position();
      if (isWellFormed(entry)) {
        next[0] += forEach(next[0], entry, visitor);
        return;
      } else if (entry.remaining() >= LogEntry.COMMAND_HEADER && entry.get() == LogEntry.COMMAND) {
        visitor.command(next[0], entry.getLong(), entry.getLong(),
            entry.position(at + LogEntry.COMMAND_HEADER));
      }
      next[0]++;
    });
  }

  /**
   * Visits the commands of a valid run whose first one is at that position, and returns their
   * number. The visitor's changes to the buffer have no effect on the next command.
   */
  public static int forEach(int first, ByteBuffer run, Visitor visitor) {
    int start = run.position();
    long session = run.getLong(start + 1);
    long sequence = run.getLong(start + LogEntry.SEQUENCE_AT);
    int count = run.getChar(start + LogEntry.COMMAND_HEADER);
    int end = start + HEADER;
    for (int i = 0; i < count; i++) {
      int from = end + Character.BYTES;
      end = from + run.clear().order(ByteOrder.BIG_ENDIAN).getChar(end);
      visitor.command(first + i, session, sequence + i, run.limit(end).position(from));
    }
    return count;
  }
}
