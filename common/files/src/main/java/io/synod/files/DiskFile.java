package io.synod.files;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** An open file of a {@link Disk}. One thread at a time; every method may block. */
public interface DiskFile extends Closeable {
  /** Writes all remaining bytes of {@code from} at offset {@code at}. */
  void write(ByteBuffer from, long at) throws IOException;

  /** Fills {@code into} with the bytes from offset {@code at} on, or up to the file's end. */
  void read(ByteBuffer into, long at) throws IOException;

  /** Its length. */
  long size() throws IOException;

  /** Shortens the file to {@code length}. */
  void truncate(long length) throws IOException;

  /** Makes what was written durable: fsync with {@code metadata}, and fdatasync without. */
  void force(boolean metadata) throws IOException;
}
