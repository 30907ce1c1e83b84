package io.synod.server.kv;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Several commands that one connection has sent, as one command or query. They take effect one
 * after the other, until their replies would exceed the bytes for which the sender has space. The
 * sender then submits the rest again. So it never receives more than it asked for.
 *
 * <p>The result contains: the number of commands that were run (4 bytes); if the next reply did not
 * fit, the size of a result that could hold it, otherwise 0 (4 bytes); then each reply after its
 * length (4 bytes).
 */
public final class CommandBatch {
  /** The size of a result without replies; each reply needs {@link #PER_REPLY} in addition. */
  static final int HEAD = 2 * Integer.BYTES;
  static final int PER_REPLY = Integer.BYTES;

  private CommandBatch() {}

  /** Encodes commands whose result may have at most {@code bytes} bytes. */
  public static byte[] encode(long bytes, List<byte[]> commands) {
    byte[][] arguments = new byte[commands.size() + 1][];
    arguments[0] = Long.toString(bytes).getBytes(StandardCharsets.US_ASCII);
    for (int i = 0; i < commands.size(); i++) {
      arguments[i + 1] = commands.get(i);
    }
    return KvCodec.encode(Operation.BATCH, arguments);
  }

  /** Reads a result, for which {@link #isResult} is true. Not for use by several threads. */
  public static final class Result {
    private final ByteBuffer in;
    private final int done;
    private final int needed;

    /** Uses the array without copying it. */
    public Result(byte[] bytes) {
      in = ByteBuffer.wrap(bytes);
      done = in.getInt();
      needed = in.getInt();
    }

    /** The number of commands that were run. */
    public int done() {
      return done;
    }

    /** The size of a result that the next command needs; 0 if the size was not the problem. */
    public int needed() {
      return needed;
    }

    /** The next reply. */
    public ByteBuffer next() {
      int length = in.getInt();
      ByteBuffer reply = in.slice(in.position(), length);
      in.position(in.position() + length);
      return reply;
    }
  }

  /** Whether these bytes are the result of a batch, and not one error reply to the whole batch. */
  public static boolean isResult(byte[] bytes) {
    return bytes.length >= HEAD && bytes[0] != '-';
  }
}
