package io.synod.storage.rocksdb;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import java.nio.ByteBuffer;
import java.util.List;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Encodes a record as an entry of the database. The key is a tag and the position, big endian, so
 * that entries are sorted by position; the value is the kind of the record and its bytes. Loop
 * thread only.
 */
final class EntryEncoder {
  static final byte RECORD_TAG = 1;
  static final byte PLAIN = 0;
  static final byte CHECKPOINT = 1;
  static final int KEY_BYTES = 1 + Long.BYTES;
  private static final int FIRST_SIZE = 4 << 10;
  /** Larger buffers are released, so that one huge record does not occupy memory forever. */
  private static final int KEPT_SIZE = 1 << 20;

  private final ByteBuffer key = ByteBuffer.allocateDirect(KEY_BYTES);
  private ByteBuffer value = ByteBuffer.allocateDirect(FIRST_SIZE);

  static byte[] key(long position) {
    return ByteBuffer.allocate(KEY_BYTES).put(RECORD_TAG).putLong(position).array();
  }

  /** Copies the parts of the record; their buffers do not change. */
  void put(WriteBatch batch, long position, List<ByteBuffer> parts, boolean checkpoint)
      throws StorageException {
    int length = 1 + Journal.length(parts);
    if (value.capacity() < length || value.capacity() > KEPT_SIZE && length <= KEPT_SIZE) {
      value = ByteBuffer.allocateDirect(Math.max(FIRST_SIZE, Integer.highestOneBit(length) * 2));
    }
    value.clear().put(checkpoint ? CHECKPOINT : PLAIN);
    parts.forEach(part -> value.put(part.duplicate()));
    value.flip();
    key.clear().put(RECORD_TAG).putLong(position).flip();
    try {
      batch.put(key, value);
    } catch (RocksDBException e) {
      throw new StorageException(
          "record " + position + " does not fit into a batch (" + e.getMessage() + ")", e);
    }
  }
}
