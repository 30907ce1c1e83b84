package io.synod.server.kv;

import io.synod.api.lease.LeaseTable;
import io.synod.api.model.Release;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.BiConsumer;

/** Reads a snapshot of {@link KeyValueSnapshot} into a new state; rejects anything else. */
final class KeyValueSnapshotReader {
  private static final int VERSION = 3;
  private static final int BUFFER = 1 << 16;

  private final DataInputStream in;
  private final KeyValueStore store;
  private final IdempotencyTable once = new IdempotencyTable();

  KeyValueSnapshotReader(InputStream stream, KeyValueStore store) {
    this.store = store;
    in = new DataInputStream(new BufferedInputStream(stream, BUFFER));
  }

  KeyValueStore store() {
    return store;
  }

  IdempotencyTable once() {
    return once;
  }

  void readAll() throws IOException {
    readAll(store::restoreEntry);
  }

  /** The keys go to {@code entries} instead of the store. */
  void readAll(BiConsumer<ByteArrayKey, Entry> entries) throws IOException {
    long magic = in.readLong();
    boolean hasChanges = magic == KeyValueSnapshot.MAGIC_WITH_CHANGES;
    long later = magic - KeyValueSnapshot.MAGIC_WITH_CHANGES; // the last byte is the version
    if (later > 0 && later <= '9' - '0' - VERSION) {
      throw new IOException(
          Release.current().cannotRead("the key-value snapshot", VERSION + later, VERSION));
    }
    require(hasChanges || magic == KeyValueSnapshot.MAGIC, "start");
    // The time is set last, so that keys that had expired but still existed are restored, too.
    long now = in.readLong();
    int count = length();
    for (int i = 0; i < count; i++) {
      ByteArrayKey key = new ByteArrayKey(readBytes());
      byte[] value = readBytes();
      entries.accept(key, Entry.of(value, in.readLong()));
    }
    int clients = length();
    for (int i = 0; i < clients; i++) {
      ByteArrayKey name = new ByteArrayKey(readBytes());
      once.restore(name, readClient());
    }
    store.restoreLeases(LeaseTable.readFrom(in));
    if (hasChanges) {
      store.restoreChanges(ChangeCounts.readFrom(in));
    }
    require(in.readLong() == magic, "end");
    store.restoreTime(now);
  }

  private IdempotencyTable.Client readClient() throws IOException {
    long until = in.readLong();
    int count = length();
    if (count < 1 || count > IdempotencyTable.REMEMBERED) {
      throw new IOException("not a key-value snapshot: a client with " + count + " replies");
    }
    long[] sequences = new long[count];
    byte[][] replies = new byte[count][];
    for (int i = 0; i < count; i++) {
      sequences[i] = in.readLong();
      replies[i] = readBytes();
    }
    return new IdempotencyTable.Client(until, sequences, replies);
  }

  /** Allocates memory for the bytes that exist, not for the announced length. */
  private byte[] readBytes() throws IOException {
    int length = length();
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw new IOException("the key-value snapshot is incomplete");
    }
    return bytes;
  }

  private int length() throws IOException {
    int length = in.readInt();
    if (length < 0) {
      throw new IOException("not a key-value snapshot: a length of " + length);
    }
    return length;
  }

  private static void require(boolean right, String where) throws IOException {
    if (!right) {
      throw new IOException("not a key-value snapshot: wrong mark at its " + where);
    }
  }
}
