package io.synod.server.kv;

import io.synod.api.lease.LeaseTable;
import io.synod.runtime.node.backup.UnpackedBackup;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * A saved key-value state whose keys have been handed out to other shards. It keeps the rest:
 * leases, and the replies of ONCE. The keys only pass through, so they may exceed the heap.
 */
public final class SavedState {
  private final Map<String, LeaseTable.Grant> leases;
  private final long nextToken;
  private final IdempotencyTable once;

  /** Where the keys go. */
  public interface Destinations {
    /** The stream to which the entry of this key is written next. */
    DataOutputStream of(byte[] key);
  }

  private SavedState(LeaseTable table, IdempotencyTable once, long now) {
    table.forgetEnded(now, Integer.MAX_VALUE);
    this.leases = table.grants();
    this.once = once;
    // A table tells its next token only by granting it.
    table.forgetEnded(Long.MAX_VALUE, Integer.MAX_VALUE);
    this.nextToken = table.acquire("any", "any", 1, now).orElseThrow().token();
  }

  /** Writes each key that had not expired to its destination. Blocks. */
  public static SavedState divide(UnpackedBackup backup, Destinations to) throws IOException {
    long now = backup.head().timeMillis();
    BiConsumer<ByteArrayKey, Entry> each = (key, entry) -> {
      try {
        if (entry.deadline() > now) {
          KeyValueSnapshot.writeEntry(to.of(key.content()), key, entry);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    };
    try {
      if (backup.files().isPresent()) {
        return divideFiles(backup, each);
      }
      KeyValueSnapshotReader reader =
          new KeyValueSnapshotReader(backup.state(), new KeyValueStore());
      reader.readAll(each);
      return new SavedState(reader.store().leases(), reader.once(), now);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private static SavedState divideFiles(UnpackedBackup backup, BiConsumer<ByteArrayKey, Entry> each)
      throws IOException {
    KeyValuesOnDisk machine = new KeyValuesOnDisk();
    machine.open(backup.files().orElseThrow());
    try {
      machine.restore(backup.state());
      machine.store().entries().forEach(each);
      return new SavedState(machine.store().leases(), machine.once(), backup.head().timeMillis());
    } finally {
      machine.close();
    }
  }

  /**
   * The snapshot of a shard that has got so many entries from these states. The replies of ONCE do
   * not name their keys, so each shard gets all of them.
   *
   * @param isOwn whether a key or a leased resource belongs to the shard
   */
  public static InputStream join(List<SavedState> sources, Predicate<byte[]> isOwn, int count,
      InputStream entries) throws IOException {
    KeyValueStore store = new KeyValueStore();
    IdempotencyTable replies = new IdempotencyTable();
    for (SavedState source : sources) {
      store.leases().raiseTokens(source.nextToken);
      source.leases.forEach((resource, grant) -> {
        if (LeaseCommands.key(resource).map(isOwn::test).orElse(true)
            && store.leases().held(resource, grant.untilMillis()).isEmpty()) {
          store.leases().restore(resource, Optional.of(grant));
        }
      });
      source.once.clients().forEach(replies::merge);
    }
    return new KeyValueSnapshot(store, replies).with(count, entries);
  }
}
