package io.synod.api.broadcast;

import io.synod.api.model.Value;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;

/**
 * The encoding of a {@link Value.Kind#BATCH}: kind (1 byte), log time in milliseconds (8), number
 * of messages (4), then the length (4) and the bytes of each message. Big-endian.
 */
public final class Batch {
  /** The size of a batch without messages. */
  public static final int HEADER = 1 + Long.BYTES + Integer.BYTES;

  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  private Batch() {}

  /** Receives the messages of a batch. */
  public interface Visitor {
    /**
     * One message, between position and limit of a buffer that is reused; {@code index} counts from
     * 0.
     */
    void message(int index, ByteBuffer bytes);
  }

  /** The number of bytes that a message of this length takes in a batch. */
  public static int sizeOf(int length) {
    return Integer.BYTES + length;
  }

  /** Encodes messages, in order. */
  public static Value encode(long timeMillis, List<byte[]> messages) {
    int size = HEADER;
    for (byte[] message : messages) {
      size += sizeOf(message.length);
    }
    byte[] bytes = new byte[size];
    ByteBuffer out = ByteBuffer.wrap(bytes);
    out.put((byte) Value.Kind.BATCH.ordinal()).putLong(timeMillis).putInt(messages.size());
    for (byte[] message : messages) {
      out.putInt(message.length).put(message);
    }
    return Value.of(bytes);
  }

  /**
   * The log time at which the leader made the batch; 0 if the value is too short to contain one.
   */
  public static long timeMillis(Value batch) {
    return batch.size() < HEADER ? 0 : (long) LONGS.get(batch.bytes(), 1);
  }

  /** Whether the bytes are a valid batch; an invalid one delivers nothing. */
  public static boolean isWellFormed(Value value) {
    byte[] in = value.bytes();
    if (value.kind() != Value.Kind.BATCH || in.length < HEADER) {
      return false;
    }
    int count = count(value);
    int at = HEADER;
    for (int i = 0; i < count; i++) {
      int length = in.length - at < Integer.BYTES ? -1 : (int) INTS.get(in, at);
      if (length < 0 || length > in.length - at - Integer.BYTES) {
        return false;
      }
      at += Integer.BYTES + length;
    }
    return count >= 0 && at == in.length;
  }

  /** How many messages the batch contains. */
  public static int count(Value batch) {
    return (int) INTS.get(batch.bytes(), 1 + Long.BYTES);
  }

  /**
   * Visits the messages in order; refuses bytes that are not a batch. The visitor cannot change the
   * bytes, and its changes to the buffer have no effect on the next message.
   */
  public static void forEach(Value batch, Visitor visitor) {
    ByteBuffer in = ByteBuffer.wrap(batch.bytes()).asReadOnlyBuffer();
    int count = in.getInt(1 + Long.BYTES);
    int at = HEADER;
    for (int i = 0; i < count; i++) {
      in.clear().order(ByteOrder.BIG_ENDIAN);
      int length = in.getInt(at);
      int start = at + Integer.BYTES;
      if (length < 0 || length > in.capacity() - start) {
        throw new IllegalArgumentException("message " + i + " of " + batch + " has a bad length");
      }
      at = start + length;
      in.limit(at).position(start);
      visitor.message(i, in);
    }
  }
}
