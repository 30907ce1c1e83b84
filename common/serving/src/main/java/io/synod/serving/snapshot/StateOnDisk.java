package io.synod.serving.snapshot;

import io.synod.api.effect.Snapshots;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.StorageException;
import io.synod.files.FilePool;
import io.synod.files.HardLinks;
import io.synod.files.Manifest;
import io.synod.files.SnapshotCopy;
import io.synod.files.StoreWithFiles;
import io.synod.files.WorkingDirectory;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** The state of a {@link DiskStateMachine} in the directory of its store. */
public final class StateOnDisk implements StatePlace {
  private static final int PART_OF_LOG_MEMORY = 8;

  private final StoreWithFiles store;
  private final WorkingDirectory work;
  private final Check check;
  private final Optional<String> withoutLinks;

  /** Reads the files of the newest snapshot in the background. */
  public interface Check {
    void start(StoreWithFiles store, Consumer<StorageException> damaged);

    /** Any thread. */
    void soon();

    void close();
  }

  public StateOnDisk(DiskStateMachine machine, SnapshotStore snapshots, FilePool pool, Check check)
      throws StorageException {
    this.store = new StoreWithFiles(snapshots, pool);
    this.work = new WorkingDirectory(machine, pool);
    this.check = check;
    this.withoutLinks = HardLinks.whyMissing(pool.reading());
  }

  /** Why snapshots must copy all files; empty if they can link them. */
  public Optional<String> withoutLinks() {
    return withoutLinks;
  }

  @Override
  public SnapshotStore store() {
    return store;
  }

  @Override
  public void start(Consumer<StorageException> damaged) throws IOException {
    work.unstage();
    if (store.newest().isEmpty()) {
      work.open(Manifest.NONE);
    }
    check.start(store, damaged);
  }

  @Override
  public void verify() throws StorageException {
    store.verify();
  }

  @Override
  public void suspectDamage() {
    check.soon();
  }

  @Override
  public void tidy() throws StorageException {
    store.deleteUnused();
  }

  @Override
  public InputStream restore(InputStream stored) throws IOException {
    return work.restore(stored);
  }

  @Override
  public InputStream withoutFiles(InputStream stored) throws IOException {
    BufferedInputStream rest = new BufferedInputStream(stored);
    Manifest.take(rest);
    return rest;
  }

  @Override
  public Begun begin(int level) throws IOException {
    WorkingDirectory.Staging staging = work.stage(level);
    return () -> {
      WorkingDirectory.Staged staged = staging.finish();
      return (target, last) -> ((StateOnDisk) target).store.create(last, staged);
    };
  }

  @Override
  public void ended() throws IOException {
    work.unstage();
  }

  @Override
  public SnapshotCopy receive(NodeId source, InstanceId last) {
    return store.receive(source, last);
  }

  @Override
  public InputStream openWhole(Consumer<StorageException> damaged) throws StorageException {
    return store.openWhole(damaged);
  }

  @Override
  public long sharedBytes(InstanceId last) {
    return withoutLinks.isPresent() ? 0 : work.sharedBytes(store.manifest(last));
  }

  @Override
  public long deletedBytes() {
    return work.deletedBytes(store.newestFiles());
  }

  @Override
  public boolean reclaimSpace(long roomBytes, boolean diskIsFull) throws IOException {
    return work.reclaimSpace(roomBytes, diskIsFull);
  }

  @Override
  public Optional<Snapshots.UnfinishedCopy> unfinishedCopy() {
    return store.unfinishedCopy();
  }

  @Override
  public long readAheadBytes(long logMemory) {
    return logMemory / PART_OF_LOG_MEMORY;
  }

  @Override
  public void endChecks() {
    check.close();
  }

  @Override
  public boolean close(Duration patience) throws IOException, InterruptedException {
    endChecks();
    return work.close(patience);
  }
}
