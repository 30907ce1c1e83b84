package io.synod.testkit.simulator.node;

import io.synod.api.effect.EventLog;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.storage.SnapshotInfo;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.StorageException;
import io.synod.files.Disk;
import io.synod.files.FilePool;
import io.synod.files.LogFiles;
import io.synod.files.QueuedArchive;
import io.synod.files.StoreWithFiles;
import io.synod.serving.snapshot.StateOnDisk;
import io.synod.serving.snapshot.StatePlace;
import io.synod.serving.snapshot.StoredSnapshots;
import io.synod.serving.space.DiskSpace;
import io.synod.testkit.decorator.ForwardingSnapshots;
import io.synod.testkit.simulator.disk.ImageStore;
import io.synod.testkit.simulator.disk.InterruptedDisk;
import io.synod.testkit.simulator.disk.SimulatedDisk;
import io.synod.testkit.simulator.world.SeededRandom;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Runs the {@link StoredSnapshots} of real nodes on a simulated disk, for one run of a node or of a
 * replica in a host. Some snapshots fail, and some files arrive damaged.
 */
public final class SnapshotDriver extends ForwardingSnapshots {
  private static final int DAMAGED_ONE_IN = 40;

  /** The only failure with a cause that a run expects. */
  private static final class InjectedFault extends IOException {
    private static final long serialVersionUID = 1L;

    InjectedFault() {
      super("a fault of the run");
    }
  }

  /** Runs a task as a turn of this run after a delay. */
  public interface Later {
    void run(long delay, Runnable turn);
  }

  /**
   * Where it runs.
   *
   * @param crashPoint is called before each change of a file, and around the commit of a snapshot
   */
  public record Site(SimulatedDisk disk, Later later, Runnable crashPoint, SeededRandom random,
      DiskSpace space, LongSupplier logMemory) {}

  private final Site site;
  private final BackgroundWork work;
  private final StoredSnapshots stored;
  private final StatePlace place;
  private int restores;

  private SnapshotDriver(
      Site site, BackgroundWork work, StoredSnapshots stored, StatePlace place) {
    super(stored);
    this.site = site;
    this.work = work;
    this.stored = stored;
    this.place = place;
  }

  /** For a state in the heap. */
  public static SnapshotDriver inHeap(Site site) {
    BackgroundWork work = new BackgroundWork(site);
    SnapshotStore store = new ImageStore(site.disk, work::crashPoint);
    try {
      return started(site, work, () -> store, Optional.empty());
    } catch (StorageException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** For a state on disk, with log files. A mutant may change the file system. */
  public static SnapshotDriver onDisk(
      Site site, UnaryOperator<Disk> change, DiskStateMachine machine) throws IOException {
    BackgroundWork work = new BackgroundWork(site);
    Disk volume = change.apply(new InterruptedDisk(site.disk.files(), work::crashPoint));
    Path root = site.disk.files().root();
    StatePlace place = new StateOnDisk(machine, new ImageStore(site.disk, work::crashPoint),
        FilePool.in(root, volume), new CheckOnRequest(work));
    // A crash can leave files that end before a peer's snapshot, so a start may report those.
    AtomicBoolean opened = new AtomicBoolean();
    EventLog nothingIsDamaged = line -> {
      if (opened.get()) {
        throw new IllegalStateException(line);
      }
    };
    long keepBytes = 1L << 10 + site.random.nextInt(8);
    LogFiles files = new LogFiles(volume, root,
        place.store().newest().map(SnapshotInfo::last).orElse(InstanceId.NONE),
        () -> keepBytes, site.space::isShort, nothingIsDamaged);
    opened.set(true);
    return started(site, work, place, Optional.of(
        new QueuedArchive(files, (bytes, task) -> work.inBackground(() -> task.run().run()))));
  }

  private static SnapshotDriver started(Site site, BackgroundWork work, StatePlace place,
      Optional<QueuedArchive> logFiles) throws StorageException {
    StoredSnapshots stored = new StoredSnapshots(
        place, logFiles, site.space, site.logMemory::getAsLong, work, EventLog.NONE);
    stored.start();
    return new SnapshotDriver(site, work, stored, place);
  }

  StatePlace place() {
    return place;
  }

  DiskSpace space() {
    return site.space;
  }

  /** The journal is replayed. */
  public void replayed() {
    stored.replayed();
  }

  @Override
  public void write(InstanceId last, SnapshotContent content, Writing then) {
    SnapshotContent failing = out -> {
      content.writeTo(out);
      if (site.disk.snapshotFails()) {
        throw new InjectedFault();
      }
    };
    int restoresBefore = restores;
    work.now(() -> stored.write(last, failing, new Writing() {
      @Override
      public void written(SnapshotInfo info) {
        then.written(info);
      }

      /** Lack of space has no cause, and the snapshot of a peer may have replaced the files. */
      @Override
      public void failed(String why, Throwable cause) {
        boolean replaced = restores > restoresBefore && cause instanceof IOException;
        if (cause != null && !(cause instanceof InjectedFault) && !replaced) {
          throw new IllegalStateException(why, cause);
        }
        then.failed(why, cause);
      }
    }));
  }

  @Override
  public void readChunk(InstanceId last, long offset, int maxBytes, Consumer<byte[]> then) {
    stored.readChunk(last, offset, maxBytes, bytes -> {
      if (bytes != null && bytes.length > 0 && place.store() instanceof StoreWithFiles files
          && site.random.nextInt(DAMAGED_ONE_IN) == 0) {
        int hit = site.random.nextInt(bytes.length);
        files.manifest(last).fileAt(offset + hit).ifPresent(file -> bytes[hit]++);
      }
      then.accept(bytes);
    });
  }

  @Override
  public void restoreLatest(Reader reader) {
    work.now(() -> stored.restoreLatest(reader));
  }

  @Override
  public void readLatest(Reader reader) {
    work.now(() -> stored.readLatest(reader));
  }

  @Override
  public void restoreReceived(Reader reader) {
    restores++;
    work.now(() -> stored.restoreReceived(reader));
  }

  private static final class CheckOnRequest implements StateOnDisk.Check {
    private final BackgroundWork work;
    private StoreWithFiles store;

    CheckOnRequest(BackgroundWork work) {
      this.work = work;
    }

    @Override
    public void start(StoreWithFiles opened, Consumer<StorageException> damaged) {
      store = opened;
    }

    @Override
    public void soon() {
      work.inBackground(store::verify);
    }

    @Override
    public void close() {}
  }
}
