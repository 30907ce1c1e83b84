package io.synod.files;

import io.synod.api.format.Feature;
import io.synod.api.replication.DiskStateMachine;
import io.synod.api.storage.StorageException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

/** Opens and closes a {@link DiskStateMachine}, and takes its files for snapshots. */
public final class WorkingDirectory {
  private final DiskStateMachine machine;
  private final FilePool pool;
  private final Disk disk;
  private final Path work;
  private final Path staging;
  /** Keeps the machine from being closed while it finishes the files of a snapshot. */
  private final ReentrantLock finishing = new ReentrantLock();
  /** Changes with each opening; null while the machine is closed. */
  private volatile Object opening;
  /** The files that may still be in the directory, by name, so that they are hashed only once. */
  private volatile Map<String, SnapshotFile> known = Map.of();
  /** Files that the machine has made only for the last snapshot, and so has not deleted. */
  private volatile Set<String> neverInWork = Set.of();

  /** The files of a snapshot, which are forced, and where they are. */
  public record Staged(Manifest manifest, Path directory) {}

  /** The rest of the work for the files of a snapshot, for any thread. */
  public interface Staging {
    Staged finish() throws IOException;
  }

  public WorkingDirectory(DiskStateMachine machine, FilePool pool) {
    this.machine = machine;
    this.pool = pool;
    this.disk = pool.disk();
    this.work = pool.root().resolve("work");
    this.staging = pool.root().resolve("staging");
  }

  /** Opens the machine with the files of a stored snapshot, and returns the rest of the stream. */
  public InputStream restore(InputStream snapshot) throws IOException {
    BufferedInputStream rest = new BufferedInputStream(snapshot);
    open(Manifest.take(rest));
    return rest;
  }

  /** What the directory had may be ahead of the journal, so it is never used again. */
  public void open(Manifest manifest) throws IOException {
    close();
    try {
      manifest.createDirectoriesIn(disk.emptied(work));
      for (SnapshotFile file : manifest.files()) {
        checkOut(file);
      }
      if (!manifest.files().isEmpty()) {
        checkStored(manifest);
      }
      machine.open(work);
    } catch (StorageException e) {
      throw e;
    } catch (NativeLibrary.NotLoadedException e) {
      throw new StorageException(e.getMessage(), e);
    } catch (IOException | UncheckedIOException e) {
      throw new StorageException("the state in " + work + " cannot be opened (" + e + "). If the"
          + " disk is full, free some space; 'synod log verify' shows damaged files", e);
    }
    opening = new Object();
    known = manifest.byName();
    StoreGuard.of(work).ifPresent(guard -> guard.watch(work, this::refuseDeleted));
  }

  private boolean refuseDeleted() throws StorageException {
    if (opening != null && Files.notExists(work)) {
      throw new StorageException("the directory " + work + " was deleted while in use, so snapshots"
          + " fail. Restart this process: it rebuilds the state from its snapshot and its journal");
    }
    return false;
  }

  private void checkOut(SnapshotFile file) throws IOException {
    if (machine.isImmutable(file.name())) {
      pool.checkLength(file);
      disk.link(pool.of(file), work.resolve(file.name()));
    } else {
      pool.check(file);
      Files.copy(pool.of(file), work.resolve(file.name()));
    }
  }

  private void checkStored(Manifest manifest) throws IOException {
    pool.checkContent(manifest);
    try {
      machine.checkSnapshotFiles(work, Set.of());
    } catch (StorageException e) {
      for (SnapshotFile file : manifest.files()) {
        pool.check(file); // names the file, if the damage is younger than its hash
      }
      throw FilePool.damaged(e.getMessage(), e);
    }
  }

  /**
   * On the machine's thread, in the same step as the stream of the snapshot. One at a time.
   *
   * @param level that of the log
   */
  public Staging stage(int level) throws IOException {
    Object begunIn = opening;
    Set<String> inWork = new HashSet<>(FileTree.of(work).files().keySet());
    DiskStateMachine.Remainder rest = Objects.requireNonNull(
        machine.snapshotFiles(disk.emptied(staging)), "snapshotFiles() returned null");
    ChangingFiles changing = new ChangingFiles(disk, staging, FileTree.of(work));
    return () -> {
      finish(begunIn, rest);
      inWork.addAll(FileTree.of(work).files().keySet());
      Manifest manifest = manifestOfStaged(level, changing);
      checkStaged(manifest.files().stream().filter(file -> !file.equals(known.get(file.name())))
          .map(SnapshotFile::name).collect(Collectors.toUnmodifiableSet()));
      neverInWork = manifest.files().stream().map(SnapshotFile::name)
          .filter(name -> !inWork.contains(name)).collect(Collectors.toSet());
      known = manifest.byName();
      return new Staged(manifest, staging);
    };
  }

  private Manifest manifestOfStaged(int level, ChangingFiles changing) throws IOException {
    FileTree staged = FileTree.of(staging);
    // A new log is about to rise.
    if (!staged.directories().isEmpty() && !Feature.SNAPSHOT_DIRECTORIES.isIn(level)
        && level > Feature.NEW_LOG) {
      throw new IOException(Feature.SNAPSHOT_DIRECTORIES.refusal(
          "the subdirectory " + staged.directories().get(0) + " of a snapshot"));
    }
    List<SnapshotFile> files = new ArrayList<>();
    for (String name : staged.files().keySet()) {
      files.add(durable(name, changing));
    }
    return Manifest.of(files, staged.directories());
  }

  /** Follows the hashes, so that damage at any moment is found by one of the two. */
  private void checkStaged(Set<String> newFiles) throws IOException {
    Optional<RocksManifest.Damage> damage = RocksManifest.damageIn(staging);
    if (damage.isPresent()) {
      throw damagedWork(damage.get().toString(), null);
    }
    Set<String> before = stagedVersions();
    try {
      machine.checkSnapshotFiles(staging, newFiles);
    } catch (StorageException e) {
      throw damagedWork(e.getMessage(), e);
    }
    if (!stagedVersions().containsAll(before)) {
      throw new IOException("checkSnapshotFiles() has changed the files of the snapshot: open them"
          + " only for reading");
    }
  }

  private Set<String> stagedVersions() throws IOException {
    return FileTree.of(staging).files().entrySet().stream()
        .map(file -> file.getKey() + " " + FileTree.version(file.getValue()))
        .collect(Collectors.toSet());
  }

  private StorageException damagedWork(String what, Throwable cause) {
    return new StorageException("the state in " + work + " is damaged: " + what + ". The new"
        + " snapshot is discarded. Check the disk, and start the node again, or its host: it"
        + " rebuilds the state from the snapshot before and its journal", cause);
  }

  private void finish(Object begunIn, DiskStateMachine.Remainder rest) throws IOException {
    finishing.lock();
    try {
      if (opening != begunIn) {
        throw new IOException("the state was closed or replaced meanwhile");
      }
      rest.finish();
    } finally {
      finishing.unlock();
    }
  }

  /** Names repeat, so a known hash counts only for the very file that it was made of. */
  private SnapshotFile durable(String name, ChangingFiles changing) throws IOException {
    Path file = staging.resolve(name);
    SnapshotFile before = known.get(name);
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new IOException(name + " is no plain file: a snapshot has no symbolic links");
    } else if (!machine.isImmutable(name) && disk.isSameFile(file, work.resolve(name))) {
      throw new IOException(name + " is a link to a file that may change: copy it, or let"
          + " isImmutable() say that it never changes");
    } else if (!machine.isImmutable(name)) {
      changing.separate(name);
    } else if (before != null && disk.isSameFile(file, pool.of(before))) {
      pool.checkLength(before, file); // the snapshot of a peer may empty the pool at any time
      return before;
    }
    try {
      disk.force(file);
    } catch (IOException e) { // a second force could report success for pages that are lost
      throw new StorageException(file + " cannot be fsynced (" + e + "): free some space"
          + " or repair the disk, and start the node again", e);
    }
    return new SnapshotFile(name, Files.size(file), Disk.hash(file));
  }

  /** The snapshot is committed, or has failed. Any thread. */
  public void unstage() throws IOException {
    disk.emptied(staging);
  }

  /** The bytes of these files that later snapshots can share. Any thread. */
  public long sharedBytes(Manifest manifest) {
    return manifest.files().stream().filter(file -> machine.isImmutable(file.name()))
        .mapToLong(SnapshotFile::length).sum();
  }

  /** The bytes of these files that the machine has deleted since. Any thread. */
  public long deletedBytes(List<SnapshotFile> files) {
    return opening == null ? 0 : files.stream()
        .filter(file -> machine.isImmutable(file.name()) && !neverInWork.contains(file.name()))
        .filter(file -> Files.notExists(work.resolve(file.name())))
        .mapToLong(SnapshotFile::length).sum();
  }

  /** See {@link DiskStateMachine#reclaimSpace}. */
  public boolean reclaimSpace(long roomBytes, boolean diskIsFull) throws IOException {
    return opening != null && machine.reclaimSpace(roomBytes, diskIsFull);
  }

  /** Waits until the machine has finished the files of a snapshot. May be repeated. */
  public void close() throws IOException {
    finishing.lock();
    closeAndUnlock();
  }

  /** The same, but leaves the machine open and returns false if that takes too long. */
  public boolean close(Duration patience) throws IOException, InterruptedException {
    boolean idle =
        finishing.tryLock() || finishing.tryLock(patience.toNanos(), TimeUnit.NANOSECONDS);
    if (idle) {
      closeAndUnlock();
    }
    return idle;
  }

  private void closeAndUnlock() throws IOException {
    try {
      if (opening != null) {
        opening = null;
        machine.close();
      }
    } finally {
      finishing.unlock();
    }
  }
}
