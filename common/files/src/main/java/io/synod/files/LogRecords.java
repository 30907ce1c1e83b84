package io.synod.files;

import io.synod.api.effect.AppliedValue;
import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import io.synod.api.model.Value;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.zip.CRC32C;

/**
 * The bytes of a log file: a version, and then a record for each value. A record has its length,
 * its CRC-32C, and the parts of an {@link AppliedValue}. Big-endian.
 */
public final class LogRecords {
  static final int VERSION = 1;
  static final int FRAME = 2 * Integer.BYTES;

  private LogRecords() {}

  static byte[] encode(AppliedValue applied) {
    byte[] commands = applied.commands().toByteArray();
    byte[] value = applied.value().bytes();
    long length = 4L * Long.BYTES + 2L * Integer.BYTES + commands.length + value.length;
    for (AppliedValue.Event event : applied.events()) {
      length += 2L * Integer.BYTES + event.bytes().length;
    }
    ByteBuffer out = ByteBuffer.allocate(Math.toIntExact(FRAME + length)).position(FRAME)
        .putLong(applied.digestBefore()).putLong(applied.instance().number())
        .putLong(applied.point().digest()).putLong(applied.timeMillis())
        .putInt(value.length).put(value).putInt(commands.length).put(commands);
    applied.events().forEach(
        event -> out.putInt(event.index()).putInt(event.bytes().length).put(event.bytes()));
    return out.putInt(0, (int) length).putInt(Integer.BYTES, checksum(out.array(), FRAME)).array();
  }

  /** The content of the next record, of which the file has at most {@code left} bytes. */
  static byte[] next(DataInputStream in, long left) throws IOException {
    int length = in.readInt();
    int checksum = in.readInt();
    if (length < 0 || length > left) {
      throw new IOException("a record has the length " + length);
    }
    byte[] content = new byte[length];
    in.readFully(content);
    if (checksum(content, 0) != checksum) {
      throw new IOException("a record has a wrong checksum");
    }
    return content;
  }

  /** Reads the content of a record. */
  public static AppliedValue decode(byte[] content) throws IOException {
    try {
      ByteBuffer in = ByteBuffer.wrap(content);
      AppliedValue applied = new AppliedValue(in.getLong(),
          new LogPoint(InstanceId.of(in.getLong()), in.getLong()), in.getLong(),
          Value.of(block(in)), BitSet.valueOf(block(in)), new ArrayList<>());
      while (in.hasRemaining()) {
        applied.events().add(new AppliedValue.Event(in.getInt(), block(in)));
      }
      return applied;
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new IOException("a record is malformed", e);
    }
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

  private static int checksum(byte[] bytes, int from) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, from, bytes.length - from);
    return (int) crc.getValue();
  }
}
