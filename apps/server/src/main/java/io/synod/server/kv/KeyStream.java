package io.synod.server.kv;

import io.synod.typed.bytes.WrittenPieces;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;

/** The keys that have not expired, for a consumer; docs/redis.md has the layout. */
final class KeyStream extends WrittenPieces {
  private static final int VERSION = 1;

  private final Entries.View view;
  private final long now;
  /** The rest of one shard. Long values stay on the disk until it is their turn. */
  private final Queue<Map.Entry<ByteArrayKey, Entry>> waiting = new ArrayDeque<>();
  private int nextShard;

  KeyStream(Entries.View view, long now) {
    this.view = view;
    this.now = now;
  }

  @Override
  protected boolean writeNext(DataOutputStream out) throws IOException {
    if (nextShard == 0) {
      out.writeInt(VERSION);
    }
    while (waiting.isEmpty() && nextShard < Entries.SHARDS) {
      view.forEachSortedIn(nextShard++, (key, entry) -> {
        if (entry.deadline() > now) {
          waiting.add(Map.entry(key, entry));
        }
      });
    }
    if (waiting.isEmpty()) {
      out.writeInt(-1); // no key has this length
      return false;
    }
    Map.Entry<ByteArrayKey, Entry> next = waiting.remove();
    KeyValueSnapshot.writeBytes(out, next.getKey().content());
    KeyValueSnapshot.writeBytes(out, next.getValue().value());
    out.writeLong(next.getValue().deadline());
    return true;
  }

  @Override
  public void close() {
    view.release();
  }
}
