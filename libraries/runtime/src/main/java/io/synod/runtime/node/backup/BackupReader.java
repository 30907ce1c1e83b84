package io.synod.runtime.node.backup;

import io.synod.api.storage.StorageException;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.GZIPInputStream;

/** Reads a backup of any release, compressed with gzip or not. One thread; blocks. */
public final class BackupReader {
  private static final int BUFFER = 64 << 10;

  private final StoredHeader header;
  private final InputStream content;

  private BackupReader(StoredHeader header, InputStream content) {
    this.header = header;
    this.content = content;
  }

  /** Reads the header. */
  public static BackupReader open(InputStream backup) throws StorageException {
    InputStream plain = uncompressed(backup);
    int version = StoredHeader.readVersion(plain);
    StoredHeader header = StoredHeader.readRest(plain, version);
    return new BackupReader(header, version == StoredHeader.WITHOUT_FRAMES
        ? plain : BackupFrames.unpack(header.bytes(), plain));
  }

  private static InputStream uncompressed(InputStream backup) throws StorageException {
    try {
      InputStream in = new BufferedInputStream(backup, BUFFER);
      in.mark(2);
      boolean gzip = (in.read() | in.read() << Byte.SIZE) == GZIPInputStream.GZIP_MAGIC;
      in.reset();
      return gzip ? new GZIPInputStream(in, BUFFER) : in;
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  public StoredHeader header() {
    return header;
  }

  /** The snapshot. Closing it has no effect, so that {@link #readToEnd} can follow. */
  public InputStream content() {
    return new FilterInputStream(content) {
      @Override
      public void close() {}
    };
  }

  /** Checks the rest of the backup, however much of the content was read. */
  public void readToEnd() throws StorageException {
    try {
      content.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  /** Closes the backup. */
  public void close() throws StorageException {
    try {
      content.close();
    } catch (IOException e) {
      throw unreadable(e);
    }
  }

  public static StorageException unreadable(IOException cause) {
    return cause instanceof StorageException known ? known
        : damaged(cause instanceof EOFException ? "it ends too early" : cause.getMessage(), cause);
  }

  static StorageException damaged(String how, Throwable cause) {
    return new StorageException("the backup is damaged or incomplete: " + how, cause);
  }
}
