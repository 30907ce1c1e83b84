package io.synod.legacy;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * The first frame of a node or client of a82f4a2, which is read only to refuse it with a reason.
 * It claims version 1, but has no frame limit, and the messages differ, too. So its protocol is
 * called version 0.
 *
 * @param id empty for a client
 */
public record OldHandshake(boolean client, String cluster, String id) {
  /** The version of its protocol. */
  public static final int VERSION = 0;
  /** The release, for messages. */
  public static final String RELEASE = "synod, commit a82f4a2";

  private static final int MAGIC = 0x53594E44;
  /** The lowest and the highest version, both 1. */
  private static final short CLAIMED = 0x0101;

  /** Reads a frame without its length; empty if it is anything else. The buffer does not change. */
  public static Optional<OldHandshake> read(ByteBuffer frame) {
    ByteBuffer in = frame.duplicate();
    try {
      if (in.getInt() != MAGIC || in.getShort() != CLAIMED) {
        return Optional.empty();
      }
      boolean client = in.get() != 0;
      in.getLong(); // the incarnation
      OldHandshake hello = new OldHandshake(client, text(in), text(in));
      return in.hasRemaining() ? Optional.empty() : Optional.of(hello);
    } catch (BufferUnderflowException e) {
      return Optional.empty();
    }
  }

  /** The answer, with its length, which that release shows in its log. */
  public static byte[] refusal(String self, String reason) {
    byte[] id = self.getBytes(StandardCharsets.UTF_8);
    byte[] text = reason.getBytes(StandardCharsets.UTF_8);
    int length = Integer.BYTES + 1 + Long.BYTES + 2 * Short.BYTES + id.length + text.length;
    return ByteBuffer.allocate(Integer.BYTES + length).putInt(length).putInt(MAGIC).put((byte) 1)
        .putLong(0).putShort((short) id.length).put(id).putShort((short) text.length).put(text)
        .array();
  }

  private static String text(ByteBuffer in) {
    int length = Short.toUnsignedInt(in.getShort());
    if (length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
