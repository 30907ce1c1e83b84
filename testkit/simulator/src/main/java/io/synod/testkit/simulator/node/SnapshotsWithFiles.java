package io.synod.testkit.simulator.node;

import io.synod.api.effect.EventLog;
import io.synod.api.effect.LogArchive;
import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.StorageException;
import io.synod.files.DamagedCopyException;
import io.synod.files.FilePool;
import io.synod.files.LogFiles;
import io.synod.files.Manifest;
import io.synod.files.QueuedArchive;
import io.synod.files.SnapshotCopy;
import io.synod.files.StoreWithFiles;
import io.synod.files.Volume;
import io.synod.files.WorkingDirectory;
import io.synod.testkit.simulator.disk.ImageStore;
import io.synod.testkit.simulator.disk.SimulatedDisk;
import io.synod.testkit.simulator.disk.SimulatedFiles;
import io.synod.testkit.simulator.world.SeededRandom;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The snapshots and log files of one run with its state on disk: the code of real nodes on
 * simulated files. The node can crash before each operation, and some files arrive damaged.
 */
final class SnapshotsWithFiles implements Snapshots {
  private static final int WORK_BYTES = 1 << 16;
  private static final int DAMAGED_ONE_IN = 40;

  private final SimulatedDisk disk;
  private final SimulatedSnapshots.Later later;
  private final SeededRandom random;
  private final StoreWithFiles store;
  private final WorkingDirectory work;
  private final QueuedArchive archive;
  private Optional<SnapshotInfo> newest;
  private Set<InstanceId> copied = new TreeSet<>();
  private Optional<SnapshotCopy> copy = Optional.empty();
  private long copyLength;

  private interface Step {
    void run() throws IOException;
  }

  SnapshotsWithFiles(SimulatedDisk disk, SimulatedSnapshots.Later later, Runnable crashPoint,
      UnaryOperator<Volume> change, DiskStateMachine machine, SeededRandom random)
      throws IOException {
    this.disk = disk;
    this.later = later;
    this.random = random;
    Volume volume = change.apply(new CrashingVolume(disk.files(), crashPoint));
    FilePool pool = FilePool.in(disk.files().root(), volume);
    store = new StoreWithFiles(new ImageStore(disk, crashPoint), pool);
    work = new WorkingDirectory(machine, pool);
    newest = store.newest();
    // A crash can leave files that end before a peer's snapshot, so a start may report those.
    AtomicBoolean opened = new AtomicBoolean();
    EventLog nothingIsDamaged = line -> {
      if (opened.get()) {
        throw new IllegalStateException(line);
      }
    };
    archive = new QueuedArchive(new LogFiles(volume, disk.files().root(), saved(),
            1L << 10 + random.nextInt(8), () -> false, nothingIsDamaged),
        (bytes, task) -> inBackground(0, () -> task.run().run()));
    opened.set(true);
    if (newest.isEmpty()) {
      work.open(Manifest.NONE);
    }
  }

  private record CrashingVolume(SimulatedFiles files, Runnable crashPoint) implements Volume {
    @Override
    public void force(Path path) throws IOException {
      crashPoint.run();
      files.force(path);
    }

    @Override
    public void link(Path existing, Path name) throws IOException {
      crashPoint.run();
      Volume.super.link(existing, name);
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
      crashPoint.run();
      Volume.super.rename(from, to);
    }

    @Override
    public void delete(Path path) throws IOException {
      crashPoint.run();
      Volume.super.delete(path);
    }
  }

  private InstanceId saved() {
    return newest.map(SnapshotInfo::last).orElse(InstanceId.NONE);
  }

  private void inBackground(int bytes, Step step) {
    later.run(disk.background(bytes), () -> now(step));
  }

  /** No fault damages a forced file, so an error is one of the code. */
  private static void now(Step step) {
    try {
      step.run();
    } catch (IOException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  @Override
  public Optional<SnapshotInfo> newest() {
    return newest;
  }

  @Override
  public LogArchive archive() {
    return archive;
  }

  @Override
  public long logMemory() {
    return WORK_BYTES;
  }

  @Override
  public long readAheadBytes() {
    return WORK_BYTES;
  }

  @Override
  public Optional<UnfinishedCopy> unfinishedCopy() {
    return store.unfinishedCopy();
  }

  @Override
  public void write(InstanceId last, SnapshotContent content, Writing then) {
    now(() -> {
      WorkingDirectory.Staging staging = work.stage();
      archive.force(() -> inBackground(WORK_BYTES, () -> {
        if (last.before(saved()) || disk.snapshotFails()) {
          then.failed("a fault of the run", new IOException("a fault of the run"));
        } else {
          then.written(commit(last, staging.finish(), content));
        }
      }));
    });
  }

  private SnapshotInfo commit(
      InstanceId last, WorkingDirectory.Staged files, SnapshotContent content) throws IOException {
    try (SnapshotStore.Sink sink = store.create(last, files)) {
      content.writeTo(sink.stream());
      SnapshotInfo info = sink.commit();
      work.unstage();
      committed();
      return info;
    }
  }

  private void committed() throws StorageException {
    newest = store.newest();
    copy = copy.filter(open -> store.unfinishedCopy().isPresent());
    store.deleteOlderThan(copied.stream().min(Comparator.naturalOrder()).orElse(saved()));
  }

  @Override
  public void keep(Set<InstanceId> those) {
    copied = those;
  }

  @Override
  public void readChunk(InstanceId last, long offset, int maxBytes, Consumer<byte[]> then) {
    inBackground(0, () -> {
      byte[] bytes = new byte[Math.min(maxBytes, WORK_BYTES)];
      int length = store.read(last, offset, ByteBuffer.wrap(bytes));
      int hit = random.nextInt(Math.max(1, length));
      if (store.manifest(last).fileAt(offset + hit).isPresent()
          && random.nextInt(DAMAGED_ONE_IN) == 0) {
        bytes[hit]++;
      }
      then.accept(length < 0 ? null : Arrays.copyOf(bytes, length));
    });
  }

  @Override
  public void beginReceive(InstanceId last, long length) {
    beginReceive(NodeId.of("peer"), last, length);
  }

  @Override
  public void beginReceive(NodeId source, InstanceId last, long length) {
    inBackground(0, () -> {
      copy = Optional.of(store.receive(source, last));
      copyLength = length;
    });
  }

  @Override
  public void receiveChunk(byte[] bytes, Consumer<Long> then) {
    inBackground(bytes.length, () -> {
      try {
        then.accept(copy.isPresent() ? copy.get().append(bytes) : copyLength);
      } catch (DamagedCopyException e) {
        copy = Optional.empty();
        then.accept(copyLength);
      }
    });
  }

  @Override
  public void commitReceived(Consumer<Boolean> then) {
    inBackground(WORK_BYTES, () -> {
      boolean whole = copy.isPresent();
      if (whole) {
        copy.get().commit();
        committed();
      }
      then.accept(whole);
    });
  }

  @Override
  public void restoreLatest(Reader reader) {
    now(() -> reader.read(work.restore(store.openNewest())));
  }
}
