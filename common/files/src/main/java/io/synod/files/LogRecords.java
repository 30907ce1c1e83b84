package io.synod.files;

import io.synod.api.effect.AppliedValue;
import io.synod.replication.feed.AppliedBytes;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The bytes of a log file: a version, and then a record for each value. A record has its length,
 * its CRC-32C, and the {@link AppliedBytes}. Big-endian.
 */
public final class LogRecords {
  static final int VERSION = 1;
  static final int FRAME = 2 * Integer.BYTES;

  private LogRecords() {}

  static byte[] encode(AppliedValue applied) {
    long length = AppliedBytes.length(applied);
    ByteBuffer out = ByteBuffer.allocate(Math.toIntExact(FRAME + length)).position(FRAME);
    AppliedBytes.write(applied, out);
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
      return AppliedBytes.read(ByteBuffer.wrap(content));
    } catch (BufferUnderflowException | IllegalArgumentException e) {
      throw new IOException("a record is malformed", e);
    }
  }

  private static int checksum(byte[] bytes, int from) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, from, bytes.length - from);
    return (int) crc.getValue();
  }
}
