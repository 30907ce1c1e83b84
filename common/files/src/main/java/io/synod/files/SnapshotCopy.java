package io.synod.files;

import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.StorageException;
import java.io.IOException;
import java.io.InputStream;

/** Stores a snapshot that arrives in parts. One thread at a time. */
public interface SnapshotCopy extends AutoCloseable {
  /**
   * Adds the next part, and returns the offset at which the one after it must begin.
   *
   * @throws DamagedCopyException if the copy must be given up
   */
  long append(byte[] bytes) throws IOException;

  /** Makes the snapshot durable. */
  SnapshotInfo commit() throws IOException;

  /** Ends the copy. Files that have arrived stay for the next one. */
  @Override
  void close();

  /** A copy that needs all bytes, into a store without files. */
  static SnapshotCopy into(SnapshotStore.Sink sink) {
    return new SnapshotCopy() {
      private long received;

      @Override
      public long append(byte[] bytes) throws IOException {
        sink.stream().write(bytes);
        received += bytes.length;
        return received;
      }

      @Override
      public SnapshotInfo commit() throws StorageException {
        return sink.commit();
      }

      @Override
      public void close() {
        sink.close();
      }
    };
  }

  /** Takes all parts from a stream, and commits. */
  default SnapshotInfo takeAll(InputStream whole) throws IOException {
    long offset = 0;
    for (byte[] part = whole.readNBytes(1 << 20); part.length > 0; ) {
      long next = append(part);
      whole.skipNBytes(next - offset - part.length);
      offset = next;
      part = whole.readNBytes(1 << 20);
    }
    return commit();
  }
}
