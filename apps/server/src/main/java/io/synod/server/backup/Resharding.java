package io.synod.server.backup;

import io.synod.api.replication.Limits;
import io.synod.api.storage.StorageException;
import io.synod.files.UserDisk;
import io.synod.replication.apply.SnapshotHead;
import io.synod.runtime.host.backup.BackupFile;
import io.synod.runtime.host.backup.Blocking;
import io.synod.runtime.host.backup.ClusterRestore;
import io.synod.runtime.host.backup.SavedGroups;
import io.synod.runtime.node.backup.UnpackedBackup;
import io.synod.server.kv.SavedState;
import io.synod.server.resp.ShardSlots;
import io.synod.server.shards.Shards;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Makes the backups of other shards than those that were saved. It reads each saved shard once, and
 * sorts its keys into a temporary file for each new one. Thread-safe; blocks.
 */
final class Resharding implements Closeable {
  private final SavedShards saved;
  private final Shards wanted;
  private final Path scratch;
  private final Consumer<String> progress;
  private final List<Keys> keys = new ArrayList<>();
  /** Runs when the first shard is needed, which may be never if the restore is repeated. */
  private final FutureTask<List<Source>> division = new FutureTask<>(this::divide);

  private record Source(SnapshotHead head, SavedState state) {}

  /** The keys of one new shard, in a file that does not outlast this process. */
  private static final class Keys {
    private final FileChannel file;
    private final DataOutputStream out;
    private int count;

    Keys(Path directory) throws IOException {
      file = FileChannel.open(Files.createTempFile(directory, "synod-keys", ".tmp"),
          StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
      out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)));
    }

    DataOutputStream next() {
      count = Math.incrementExact(count);
      return out;
    }
  }

  Resharding(SavedShards saved, Shards wanted, Path scratch, Consumer<String> progress) {
    this.saved = saved;
    this.wanted = wanted;
    this.scratch = scratch;
    this.progress = progress;
  }

  /** That new shard, with the shape of the saved one that had its first slot. */
  ClusterRestore.Part part(int shard) {
    SavedGroups.Saved first = saved.shard(saved.shards().of(wanted.firstSlot(shard)));
    return new ClusterRestore.Part(
        saved.backup().like(first, Shards.name(shard)), () -> open(shard));
  }

  private InputStream open(int shard) throws IOException {
    List<Source> sources =
        saved.shards().overlapping(wanted, shard).stream().map(divided()::get).toList();
    List<SnapshotHead> heads = sources.stream().map(Source::head).toList();
    Keys own = keys.get(shard);
    return UnpackedBackup.pack(new ShardSlots(wanted, shard).name(), heads, limits(heads),
        SavedState.join(sources.stream().map(Source::state).toList(),
            key -> wanted.of(ShardSlots.slotOf(key)) == shard, own.count,
            Channels.newInputStream(own.file.position(0))));
  }

  /** The largest of each limit. Fewer shards must together hold as much data as before. */
  private Limits limits(List<SnapshotHead> heads) {
    ToLongFunction<ToLongFunction<Limits>> largest =
        limit -> heads.stream().map(SnapshotHead::limits).mapToLong(limit).max().orElseThrow();
    long joined = (saved.shards().count() - 1L) / wanted.count() + 1;
    return new Limits(largest.applyAsLong(Limits::sessionTimeoutMillis),
        (int) largest.applyAsLong(Limits::resultBytes),
        largest.applyAsLong(Limits::keptResultBytes),
        Math.min(Limits.MAX_BYTES, joined * largest.applyAsLong(Limits::dataBytes)));
  }

  private List<Source> divided() throws IOException {
    division.run();
    try {
      return division.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while the keys were sorted");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof StorageException known ? known : new IOException(
          "the keys cannot be sorted in " + scratch + " (" + Blocking.reason(e.getCause())
              + "); --directory names another place", e);
    }
  }

  /** All shards are read before the first is restored, because any may show that one is missing. */
  private List<Source> divide() throws IOException {
    while (keys.size() < wanted.count()) {
      keys.add(new Keys(scratch));
    }
    List<Source> sources = new ArrayList<>();
    for (int shard = 0; shard < saved.shards().count(); shard++) {
      sources.add(divide(shard));
      progress.accept(sources.size() + " of " + saved.shards().count() + ": the keys of "
          + saved.shard(shard).file().path().getFileName() + " are sorted");
    }
    for (Keys each : keys) {
      each.out.flush();
    }
    return sources;
  }

  private Source divide(int shard) throws IOException {
    BackupFile file = saved.shard(shard).file();
    Path files = Files.createTempDirectory(scratch, "synod-shard");
    try (InputStream in = Files.newInputStream(file.path())) {
      UnpackedBackup backup = UnpackedBackup.of(in, files);
      BitSet used = new BitSet(Shards.SLOTS);
      SavedState state = SavedState.divide(backup, key -> {
        int slot = ShardSlots.slotOf(key);
        used.set(slot);
        return keys.get(wanted.of(slot)).next();
      });
      ShardSlots slots = new ShardSlots(saved.shards(), shard);
      Optional<String> wrong = slots.contradiction(file.header(), () -> used);
      if (wrong.isPresent()) {
        throw new StorageException(file.path() + " should be " + slots.name() + ", but "
            + wrong.get() + ": put the backups of all shards of one cluster into the directory");
      }
      return new Source(backup.head(), state);
    } finally {
      new UserDisk().deleteTree(files);
    }
  }

  @Override
  public void close() throws IOException {
    for (Keys each : keys) {
      each.file.close();
    }
  }
}
