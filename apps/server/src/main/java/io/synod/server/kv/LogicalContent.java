package io.synod.server.kv;

import io.synod.api.storage.SnapshotContent;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;

/**
 * Writes a frozen view of the state in the form that replicas compare: sorted, and without what has
 * expired but is not removed yet.
 */
final class LogicalContent implements SnapshotContent {
  /** Must change with the bytes that a state gives. */
  static final String VERSION = "key-value 1";

  private final KeyValueSnapshot view;
  private final Entries.View entries;
  private final long now;

  LogicalContent(KeyValueSnapshot view, Entries.View entries, long now) {
    this.entries = entries;
    this.view = view;
    this.now = now;
  }

  @Override
  public void writeTo(OutputStream stream) throws IOException {
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream));
    write(out, Entries.SHARDS, entries::forEachSortedIn, Entry::deadline,
        (to, entry) -> {
          KeyValueSnapshot.writeBytes(to, entry.value());
          to.writeLong(entry.deadline());
        });
    write(out, view.clients().shards().length, view.clients()::forEachSortedIn,
        IdempotencyTable.Client::until, KeyValueSnapshot::writeClient);
    view.leases().forgetEnded(now, Integer.MAX_VALUE); // the view has its own copy
    view.leases().writeTo(out);
    if (view.changes() != null) {
      view.changes().writeTo(out);
    }
    out.flush();
  }

  private interface Shards<V> {
    void forEachSortedIn(int shard, BiConsumer<ByteArrayKey, V> then);
  }

  private interface Writer<V> {
    void write(DataOutputStream out, V value) throws IOException;
  }

  /** The key decides the shard, so sorting each shard is enough, and needs little memory. */
  private <V> void write(DataOutputStream out, int count, Shards<V> shards,
      ToLongFunction<V> deadline, Writer<V> writer) throws IOException {
    for (int shard = 0; shard < count; shard++) {
      shards.forEachSortedIn(shard, (key, value) -> {
        try {
          if (deadline.applyAsLong(value) > now) {
            KeyValueSnapshot.writeBytes(out, key.content());
            writer.write(out, value);
          }
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
    }
    out.writeInt(-1); // no key has this length
  }

  @Override
  public void release() {
    view.release();
    entries.release();
  }
}
