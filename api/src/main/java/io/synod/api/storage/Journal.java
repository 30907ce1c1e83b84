package io.synod.api.storage;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * An append-only log of records. The caller can have it forced to disk. Positions grow with every
 * record; a replay gives the records in the order of appending. Only one thread calls it at a time
 * (the loop), but listeners are called on a thread of the journal.
 */
public interface Journal extends AutoCloseable {
  /** Receives each record of a replay. */
  interface Visitor {
    /** The record's position and bytes (valid during the call). */
    void record(long position, ByteBuffer bytes) throws StorageException;
  }

  /**
   * Receives the results of forcing. Called on a thread of the journal, not on the loop. A journal
   * that need not wait (memory, or a closed one) may call it within {@link #sync}.
   */
  interface SyncListener {
    /** Everything appended up to and including {@code position} is durable. */
    void durable(long position);

    /** A write or a force failed: the journal accepts no more records. */
    void failed(StorageException cause);
  }

  /** Reads a journal while it is in use. One thread at a time, which may be any thread. */
  interface Reader {
    /**
     * Visits the records from position {@code first} to {@code last}, both included, in order; may
     * block. They must have been replayed or reported durable. They must not be dropped, and the
     * journal not closed, before this call returns. The visitor may append, if its thread may.
     * Damaged or missing records are refused.
     */
    void read(long first, long last, Visitor visitor) throws StorageException;

    /**
     * As {@link #read}, for the records at these positions, which ascend. A host starts each
     * replica with it. The default also reads all records between them; a journal that can skip
     * those should override it.
     */
    default void readEach(long[] positions, Visitor visitor) throws StorageException {
      if (positions.length > 0) {
        read(positions[0], positions[positions.length - 1], (position, bytes) -> {
          if (Arrays.binarySearch(positions, position) >= 0) {
            visitor.record(position, bytes);
          }
        });
      }
    }
  }

  /**
   * A reader for this journal; empty if it has none, and so cannot serve a host. Called at most
   * once, before the replay: a journal in memory keeps its records only for a reader.
   */
  default Optional<Reader> reader() {
    return Optional.empty();
  }

  /**
   * Reads all records, starting with the oldest one kept. Called once, before the first append; may
   * block. An incomplete last record is removed. Damage before the durable end, such as a changed
   * byte, a cut or a lost file, is refused with the file and the offset or position.
   */
  void replay(Visitor visitor) throws StorageException;

  /**
   * Buffers or writes a record, without forcing it and without waiting for the disk; the bytes are
   * copied. Returns its position.
   */
  long append(ByteBuffer record) throws StorageException;

  /**
   * As {@link #append(ByteBuffer)}, for a record that consists of these parts. The default joins
   * them first; a journal can override it to save that copy of large values.
   */
  default long appendParts(List<ByteBuffer> parts) throws StorageException {
    if (parts.size() == 1) {
      return append(parts.get(0));
    }
    ByteBuffer whole = ByteBuffer.allocate(length(parts));
    int at = 0;
    for (int i = 0; i < parts.size(); i++) {
      ByteBuffer part = parts.get(i);
      whole.put(at, part, part.position(), part.remaining());
      at += part.remaining();
    }
    return append(whole);
  }

  /** The bytes of a record that consists of these parts. */
  static int length(List<ByteBuffer> parts) {
    int length = 0;
    for (int i = 0; i < parts.size(); i++) {
      length = Math.addExact(length, parts.get(i).remaining());
    }
    return length;
  }

  /** Appends a record as the first one of a new segment. Returns its position. */
  long appendCheckpoint(ByteBuffer record) throws StorageException;

  /**
   * Starts to force everything appended so far, and returns at once. The listener is called exactly
   * once for each call, in order. One later force answers all calls that are made while a force
   * runs.
   */
  void sync(SyncListener listener);

  /**
   * Deletes whole segments that end before {@code position}, which must be the position of a
   * checkpoint.
   */
  void dropBefore(long position) throws StorageException;

  /** Closes the journal; records that were not forced may be lost. Idempotent. */
  @Override
  void close();
}
