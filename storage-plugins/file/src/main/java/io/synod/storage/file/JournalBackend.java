package io.synod.storage.file;

import io.synod.api.storage.StorageException;
import java.io.IOException;

/**
 * Where the thread of a {@link ThreadedJournal} writes to. Only that thread calls the methods,
 * except {@link #backlog}. After the first exception only {@link #close} is called.
 *
 * <p>A storage on an embedded database needs less: see {@link DirectoryStoragePlugin}.
 */
public interface JournalBackend {
  /**
   * Writes out all published records, without forcing them; returns the position of the last one.
   */
  long write() throws IOException;

  /** Forces all written records, up to {@code position}, and records that they are durable. */
  void force(long position) throws IOException;

  /** The journal was forced up to this position. */
  long durable();

  /**
   * Deletes what lies before the checkpoint at {@code position}; everything before it was forced.
   */
  void dropBefore(long position) throws IOException;

  /** How many bytes wait to be written and count towards the limit of the buffer. Any thread. */
  long backlog();

  /** An error that says where writing failed and what to do. */
  StorageException unwritable(IOException cause);

  /** Closes without forcing. Idempotent. */
  void close();
}
