package io.synod.server.kv;

import io.synod.api.storage.SnapshotContent;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Writes a frozen view of the state in the form that replicas compare: sorted, and without what has
 * expired but is not removed yet.
 */
final class LogicalContent implements SnapshotContent {
  /** Must change with the bytes that a state gives. */
  static final String VERSION = "key-value 1";

  private final KeyValueSnapshot view;
  private final long now;

  LogicalContent(KeyValueSnapshot view, long now) {
    this.view = view;
    this.now = now;
  }

  @Override
  public void writeTo(OutputStream stream) throws IOException {
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(stream));
    write(out, view.entries(), KeyValueStore.Entry::deadline, (to, entry) -> {
      KeyValueSnapshot.writeBytes(to, entry.value());
      to.writeLong(entry.deadline());
    });
    write(out, view.clients(), IdempotencyTable.Client::until, KeyValueSnapshot::writeClient);
    view.leases().forgetEnded(now, Integer.MAX_VALUE); // the view has its own copy
    view.leases().writeTo(out);
    if (view.changes() != null) {
      view.changes().writeTo(out);
    }
    out.flush();
  }

  private interface Writer<V> {
    void write(DataOutputStream out, V value) throws IOException;
  }

  /** The key decides the shard, so sorting each shard is enough, and needs little memory. */
  private <V> void write(DataOutputStream out, ShardedMap.View<V> map, ToLongFunction<V> deadline,
      Writer<V> writer) throws IOException {
    for (Map<ByteArrayKey, V> shard : map.shards()) {
      if (shard != null) {
        for (Map.Entry<ByteArrayKey, V> entry : new TreeMap<>(shard).entrySet()) {
          if (deadline.applyAsLong(entry.getValue()) > now) {
            KeyValueSnapshot.writeBytes(out, entry.getKey().content());
            writer.write(out, entry.getValue());
          }
        }
      }
    }
    out.writeInt(-1); // no key has this length
  }

  @Override
  public void release() {
    view.release();
  }
}
