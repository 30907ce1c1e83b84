package io.synod.server.kv;

import io.synod.api.lease.LeaseTable;
import io.synod.api.storage.SnapshotContent;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Writes a frozen view of the state. Layout, big endian: magic (8 bytes), log time (8), number of
 * entries (4), each with key, value (4 bytes of length before each) and deadline (8); number of
 * ONCE clients (4), each with name, until (8), number of replies (4), each with sequence (8) and
 * reply; the named leases; magic again. From log format 2 on, the magic is
 * {@link #MAGIC_WITH_CHANGES}, and {@link ChangeCounts} follow the leases.
 */
final class KeyValueSnapshot implements SnapshotContent {
  static final long MAGIC = 0x53594e4f444b5632L; // SYNODKV2
  static final long MAGIC_WITH_CHANGES = 0x53594e4f444b5633L; // SYNODKV3

  private static final int BUFFER = 1 << 16;

  private final ShardedMap<Entry> inHeap;
  private final IdempotencyTable once;
  private final long now;
  private final ShardedMap.View<Entry> entries;
  private final ShardedMap.View<IdempotencyTable.Client> clients;
  private final LeaseTable leases;
  /** Null if changes are not counted. */
  private final ChangeCounts changes;

  /** Freezes the state. Called between two commands. */
  KeyValueSnapshot(KeyValueStore store, IdempotencyTable once) {
    this.inHeap = store.entries().inHeap();
    this.once = once;
    now = store.now();
    entries = inHeap.freeze();
    clients = once.clients().freeze();
    leases = store.leases().copy();
    changes = store.changes() == null ? null : store.changes().copy();
  }

  ShardedMap.View<IdempotencyTable.Client> clients() {
    return clients;
  }

  LeaseTable leases() {
    return leases;
  }

  ChangeCounts changes() {
    return changes;
  }

  @Override
  public void writeTo(OutputStream stream) throws IOException {
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream, BUFFER));
    long magic = changes == null ? MAGIC : MAGIC_WITH_CHANGES;
    out.writeLong(magic);
    out.writeLong(now);
    out.writeInt(entries.size());
    for (Map<ByteArrayKey, Entry> shard : entries.shards()) {
      if (shard != null) {
        for (Map.Entry<ByteArrayKey, Entry> entry : shard.entrySet()) {
          writeEntry(out, entry.getKey(), entry.getValue());
        }
      }
    }
    writeClients(out);
    leases.writeTo(out);
    if (changes != null) {
      changes.writeTo(out);
    }
    out.writeLong(magic);
    out.flush();
  }

  static void writeEntry(DataOutputStream out, ByteArrayKey key, Entry entry) throws IOException {
    writeBytes(out, key.content());
    writeBytes(out, entry.value());
    out.writeLong(entry.deadline());
  }

  /** The snapshot of a state without keys, but with so many that {@link #writeEntry} wrote. */
  InputStream with(int count, InputStream written) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    writeTo(out);
    byte[] bytes = out.toByteArray();
    int head = ByteBuffer.wrap(bytes).position(2 * Long.BYTES).putInt(count).position();
    return new SequenceInputStream(Collections.enumeration(List.of(
        new ByteArrayInputStream(bytes, 0, head), written,
        new ByteArrayInputStream(bytes, head, bytes.length - head))));
  }

  private void writeClients(DataOutputStream out) throws IOException {
    out.writeInt(clients.size());
    for (Map<ByteArrayKey, IdempotencyTable.Client> shard : clients.shards()) {
      if (shard != null) {
        for (Map.Entry<ByteArrayKey, IdempotencyTable.Client> entry : shard.entrySet()) {
          writeBytes(out, entry.getKey().content());
          writeClient(out, entry.getValue());
        }
      }
    }
  }

  static void writeClient(DataOutputStream out, IdempotencyTable.Client client)
      throws IOException {
    out.writeLong(client.until());
    out.writeInt(client.sequences().length);
    for (int i = 0; i < client.sequences().length; i++) {
      out.writeLong(client.sequences()[i]);
      writeBytes(out, client.replies()[i]);
    }
  }

  static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  @Override
  public void release() {
    inHeap.release(entries);
    once.clients().release(clients);
  }
}
