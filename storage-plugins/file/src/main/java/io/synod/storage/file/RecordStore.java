package io.synod.storage.file;

import java.util.List;
import java.util.Optional;

/**
 * The part of a {@link DirectoryStoragePlugin} that its author writes: it keeps byte arrays under
 * consecutive positions, which count from 1.
 *
 * <p>Synod calls one method at a time, from changing threads, and each may block. It puts a
 * checksum into each record and knows which positions must exist, so the store need not detect
 * damage. Any exception stops the node, or refuses its start, with the text of that exception.
 */
public interface RecordStore {
  /**
   * Stores the records at {@code first}, {@code first + 1} and so on, directly after the last one
   * so far. <b>They must survive a loss of power when this returns.</b> If a crash interrupts the
   * call, it may leave the first few of them, but no gap and no part of a record. One transaction
   * with an fsync at its commit does all that.
   *
   * @param records at least one, each of up to 256 MB; the store may keep them
   */
  void append(long first, List<byte[]> records) throws Exception;

  /** The bytes that were appended at this position; empty if there are none. */
  Optional<byte[]> read(long position) throws Exception;

  /**
   * Deletes the records below this position, so that {@link #read} no longer finds them. That need
   * not be atomic or durable: after a crash, Synod ignores them.
   */
  void deleteBefore(long position) throws Exception;

  /** Releases the files. Called once, as the last method, also after an exception. */
  void close() throws Exception;
}
