package io.synod.replication.feed;

import io.synod.api.effect.AppliedValue;
import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import io.synod.api.model.Value;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;

/** An {@link AppliedValue} as bytes, big-endian. Log files store them, so they must not change. */
public final class AppliedBytes {
  private AppliedBytes() {}

  /** What {@link #write} needs. */
  public static long length(AppliedValue applied) {
    long length = 4L * Long.BYTES + 2L * Integer.BYTES + applied.value().bytes().length
        + (applied.commands().length() + Byte.SIZE - 1) / Byte.SIZE;
    for (int i = 0; i < applied.events().size(); i++) {
      length += 2L * Integer.BYTES + applied.events().get(i).bytes().length;
    }
    return length;
  }

  public static void write(AppliedValue applied, ByteBuffer out) {
    byte[] commands = applied.commands().toByteArray();
    byte[] value = applied.value().bytes();
    out.putLong(applied.digestBefore()).putLong(applied.instance().number())
        .putLong(applied.point().digest()).putLong(applied.timeMillis())
        .putInt(value.length).put(value).putInt(commands.length).put(commands);
    for (int i = 0; i < applied.events().size(); i++) {
      AppliedValue.Event event = applied.events().get(i);
      out.putInt(event.index()).putInt(event.bytes().length).put(event.bytes());
    }
  }

  /**
   * Reads all remaining bytes. Throws a {@link BufferUnderflowException} or an
   * {@link IllegalArgumentException} if they are malformed.
   */
  public static AppliedValue read(ByteBuffer in) {
    AppliedValue applied = new AppliedValue(in.getLong(),
        new LogPoint(InstanceId.of(in.getLong()), in.getLong()), in.getLong(),
        Value.of(block(in)), BitSet.valueOf(block(in)), new ArrayList<>());
    while (in.hasRemaining()) {
      applied.events().add(new AppliedValue.Event(in.getInt(), block(in)));
    }
    return applied;
  }

  private static byte[] block(ByteBuffer in) {
    int length = in.getInt();
    if (length < 0 || length > in.remaining()) {
      throw new BufferUnderflowException();
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }
}
