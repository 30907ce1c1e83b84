package io.synod.storage.file;

import io.synod.files.Disk;
import io.synod.files.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Writes a file from front to back in whole blocks, as {@link Disk#direct} requires. It collects
 * bytes in a buffer, because each direct write waits for the disk. A block that is not full is
 * filled with zeros, and is written again with the next bytes. One thread at a time.
 */
final class BlockWriter {
  /** Larger writes are hardly faster. */
  private static final int CAPACITY = 1 << 20;

  private static final byte[] ZEROS = new byte[Disk.BLOCK + Frames.END];

  /** The last block is for the zeros. */
  private final ByteBuffer buffer = Disk.alignedBuffer(CAPACITY + Disk.BLOCK);

  private DiskFile file;

  /** The offset in the file of the first byte of the buffer. */
  private long start;

  private boolean unwritten;

  /** The size of the whole blocks that hold this many bytes. */
  static long roundUp(long bytes) {
    return bytes + Disk.BLOCK - 1 & -Disk.BLOCK;
  }

  /** Continues in a file that has these first bytes already; they are fewer than a block. */
  void open(DiskFile next, ByteBuffer firstBytes) {
    file = next;
    start = 0;
    unwritten = false;
    buffer.clear().put(firstBytes);
  }

  /** Appends all remaining bytes. They may stay in the buffer until {@link #flush}. */
  void append(ByteBuffer bytes) throws IOException {
    while (bytes.hasRemaining()) {
      if (buffer.position() == CAPACITY) {
        flush();
      }
      int count = Math.min(bytes.remaining(), CAPACITY - buffer.position());
      buffer.put(buffer.position(), bytes, bytes.position(), count);
      buffer.position(buffer.position() + count);
      bytes.position(bytes.position() + count);
      unwritten = true;
    }
  }

  /** Writes all appended bytes, and at least {@link Frames#END} zeros behind them. */
  void flush() throws IOException {
    if (!unwritten) {
      return;
    }
    int end = buffer.position();
    int padded = (int) roundUp(end + Frames.END);
    buffer.put(end, ZEROS, 0, padded - end);
    file.write(buffer.limit(padded).position(0), start);
    int full = end & -Disk.BLOCK;
    buffer.limit(end).position(full).compact();
    start += full;
    unwritten = false;
  }
}
