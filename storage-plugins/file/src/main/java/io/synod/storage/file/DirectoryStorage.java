package io.synod.storage.file;

import io.synod.api.storage.Journal;
import io.synod.api.storage.SnapshotStore;
import io.synod.api.storage.Storage;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.files.OsDisk;
import io.synod.files.OwnerOnlyFiles;
import io.synod.files.StoreGuard;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A locked directory with identity, snapshots and a journal: everything that stores in a directory
 * have in common, whatever format their journal has.
 */
public final class DirectoryStorage implements Storage {
  /** What a plugin adds: its kind of journal. */
  public interface JournalKind {
    /** The plugin's name; a store of one kind is not opened as another. */
    String name();

    /** The largest amount of disk space that the journal allocates at once in that directory. */
    long growth(Path directory);

    /**
     * Opens the journal of the store in that directory, which is already locked and checked; takes
     * over {@code end}. A new store has no journal yet.
     */
    Journal open(Path directory, StoreIdentity identity, DurableEndFile end)
        throws StorageException;
  }

  private static final int PARTS = 16;
  private static final long SMALLEST = 1L << 20;

  private final StoreIdentity identity;
  private final boolean fresh;
  private final long growth;
  private final DirectoryLock lock;
  private final StoreGuard guard;
  private final Journal journal;
  private final FileSnapshotStore snapshots;

  private DirectoryStorage(
      StoreIdentity identity, boolean fresh, long growth, DirectoryLock lock, StoreGuard guard,
      Journal journal, FileSnapshotStore snapshots) {
    this.growth = growth;
    this.identity = identity;
    this.fresh = fresh;
    this.lock = lock;
    this.guard = guard;
    this.journal = journal;
    this.snapshots = snapshots;
  }

  /**
   * Opens or creates a store; {@code wanted} holds the incarnation for a new one. Refuses a
   * directory that belongs to another node, is in use, has another kind of journal or is not
   * writable; the message names it.
   */
  public static Storage open(Path directory, StoreIdentity wanted, JournalKind kind)
      throws StorageException {
    return open(OsDisk.ownerOnly(), directory, wanted, kind);
  }

  static Storage open(Disk disk, Path directory, StoreIdentity wanted, JournalKind kind)
      throws StorageException {
    refuseLongName(wanted.cluster());
    StoreFiles files = new StoreFiles(created(disk, directory));
    refuseForeign(files);
    OwnerOnlyFiles.restrict(files.directory());
    DirectoryLock lock = DirectoryLock.take(files.directory());
    Optional<StoreGuard> guard = Optional.empty();
    try {
      boolean fresh = !Files.exists(files.identity());
      StoreIdentity identity = fresh
          ? create(disk, files, wanted, kind) : existing(files, wanted, kind);
      files.deleteLeftovers(disk);
      guard = Optional.of(StoreGuard.open(disk, files.directory(), lock.claimOf(identity)));
      Disk guarded = files.guardedOn(disk);
      return new DirectoryStorage(identity, fresh, kind.growth(files.directory()), lock,
          guard.get(), journal(guarded, files, identity, kind),
          new FileSnapshotStore(guarded, files, identity));
    } catch (StorageException | RuntimeException | Error e) {
      guard.ifPresent(StoreGuard::close);
      lock.close();
      throw e;
    }
  }

  /** Whether the file of this name belongs to the common parts, or to a journal in segments. */
  public static boolean owns(String name) {
    return new StoreFiles(Path.of("")).isOwn(name);
  }

  private static Journal journal(
      Disk disk, StoreFiles files, StoreIdentity identity, JournalKind kind)
      throws StorageException {
    DurableEndFile end = DurableEndFile.open(disk, files, identity);
    try {
      return kind.open(files.directory(), identity, end);
    } catch (StorageException | RuntimeException | Error e) {
      try {
        end.close();
      } catch (IOException closing) {
        e.addSuppressed(closing);
      }
      throw e;
    }
  }

  private static void refuseLongName(String cluster) throws StorageException {
    if (cluster.getBytes(StandardCharsets.UTF_8).length > FileHeader.MAX_NAME_LENGTH) {
      throw new StorageException("the cluster's name is longer than " + FileHeader.MAX_NAME_LENGTH
          + " bytes, which does not fit into the headers of files: choose a shorter one");
    }
  }

  private static Path created(Disk disk, Path directory) throws StorageException {
    try {
      disk.createParents(directory);
      return Files.createDirectories(directory).toRealPath();
    } catch (IOException e) {
      throw new StorageException("directory " + directory + " cannot be created (" + e
          + "): give the node a directory that it may write to", e);
    }
  }

  private static void refuseForeign(StoreFiles files) throws StorageException {
    if (!Files.exists(files.identity()) && !files.unused()) {
      throw new StorageException("directory " + files.directory() + " is not empty and holds no"
          + " store (there is no file 'identity'): correct synod.data, or restore the store's"
          + " files. Do not delete anything, and see 'Damaged files' in docs/repair.md");
    }
  }

  private static StoreIdentity create(
      Disk disk, StoreFiles files, StoreIdentity identity, JournalKind kind)
      throws StorageException {
    try {
      DurableEndFile.create(disk, files, identity);
      IdentityFile.write(disk, files, identity, kind.name());
      Path parent = files.directory().getParent();
      if (parent != null) {
        disk.forceDirectory(parent);
      }
      return identity;
    } catch (IOException e) {
      throw new StorageException("directory " + files.directory() + " cannot take a new store ("
          + e + "): give the node a directory that it may write to, with free space", e);
    }
  }

  private static StoreIdentity existing(
      StoreFiles files, StoreIdentity wanted, JournalKind kind) throws StorageException {
    StoreIdentity found = IdentityFile.ofStore(files.identity(), kind.name());
    if (!found.cluster().equals(wanted.cluster()) || !found.node().equals(wanted.node())) {
      throw new StorageException("directory " + files.directory() + " belongs to "
          + FileHeader.describe(found) + ", not to node " + wanted.node() + " of cluster '"
          + wanted.cluster() + "': give this node its own directory");
    }
    return found;
  }

  @Override
  public StoreIdentity identity() {
    return identity;
  }

  @Override
  public boolean fresh() {
    return fresh;
  }

  @Override
  public boolean durable() {
    return true;
  }

  /**
   * The size of the pieces in which a journal grows. On a small file system they are smaller than
   * configured, because two of them are allocated at a time.
   */
  public static long fitting(Path directory, long wanted) {
    try {
      long part = Files.getFileStore(directory).getTotalSpace() / PARTS;
      return Math.min(wanted, Math.max(part, SMALLEST));
    } catch (IOException e) {
      return wanted;
    }
  }

  @Override
  public long growth() {
    return growth;
  }

  @Override
  public Optional<Path> filesDirectory() {
    return Optional.of(snapshots.directory());
  }

  @Override
  public Journal journal() {
    return journal;
  }

  @Override
  public SnapshotStore snapshots() {
    return snapshots;
  }

  @Override
  public void close() {
    guard.close();
    journal.close();
    snapshots.close();
    lock.close();
  }
}
