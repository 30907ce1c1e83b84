package io.synod.runtime.store;

import io.synod.api.plugin.Plugins;
import io.synod.api.storage.StorageException;
import io.synod.files.Disk;
import io.synod.files.FilePool;
import io.synod.security.SafeLog;
import io.synod.storage.file.DirectoryLock;
import io.synod.storage.file.IdentityFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A temporary copy of the store of a stopped node. A storage repairs and prepares files when it
 * opens them, so a command that must change nothing opens the copy. All methods block.
 */
public final class ScratchCopy implements AutoCloseable {
  private static final SafeLog LOG = SafeLog.of(ScratchCopy.class);
  private static final String LOCK = "lock";

  private final Disk disk;
  private final Path original;
  private final List<DirectoryLock> locks = new ArrayList<>();
  private Optional<Path> copy = Optional.empty();

  private ScratchCopy(Disk disk, Path original) {
    this.disk = disk;
    this.original = original;
  }

  /** Copies the files of that storage. Refuses the store of a running node. */
  public static ScratchCopy of(Disk disk, Plugins.StoragePlugin storage, Path directory)
      throws StorageException {
    return of(disk, storage, directory, List.of(directory));
  }

  /** The same for these stores inside the directory. They keep their places in the copy. */
  public static ScratchCopy of(Disk disk, Plugins.StoragePlugin storage, Path directory,
      List<Path> stores) throws StorageException {
    ScratchCopy scratch = new ScratchCopy(disk, directory);
    try {
      scratch.fill(storage, stores);
      return scratch;
    } catch (IOException e) {
      scratch.close();
      throw e instanceof StorageException known ? known : new StorageException(
          "cannot make a temporary copy of " + directory + " (" + e + ")", e);
    }
  }

  private List<Path> lockedEntries(Plugins.StoragePlugin storage, Path store) throws IOException {
    Staging.refuseUnfinished(store);
    Path lockFile = store.resolve(LOCK);
    boolean locked = IdentityFile.owner(store).isPresent() && Files.isWritable(lockFile);
    if (locked) {
      locks.add(DirectoryLock.take(store.toRealPath()));
    }
    // Reading the locked file would release the lock.
    return FileTrees.list(store).stream()
        .filter(entry -> StoreOwners.mayBelongTo(storage, entry.getFileName().toString()))
        .filter(entry -> !locked || !entry.equals(lockFile)).toList();
  }

  private void fill(Plugins.StoragePlugin storage, List<Path> stores) throws IOException {
    List<Path> entries = new ArrayList<>();
    for (Path store : stores) {
      entries.addAll(lockedEntries(storage, store));
    }
    long bytes = 0;
    for (Path entry : entries) {
      bytes += sizeIfUnused(entry);
    }
    copy = Optional.of(Files.createTempDirectory(placeFor(bytes), "synod-copy").toRealPath());
    for (Path entry : entries) {
      Path target = directory().resolve(original.relativize(entry));
      Files.createDirectories(target.getParent());
      FileTrees.copy(entry, target);
    }
    if (Files.isDirectory(stateFiles(original))) {
      Path links = Files.createDirectories(stateFiles(directory()));
      for (Path file : Disk.list(stateFiles(original))) {
        disk.link(file, links.resolve(file.getFileName()));
      }
    }
  }

  /** These never change, and may be far too large for a copy. */
  private Path stateFiles(Path store) {
    return FilePool.in(store, disk).directory();
  }

  /** The storage of a plugin may lock any of its files. */
  private long sizeIfUnused(Path entry) throws IOException {
    if (Files.isDirectory(entry)) {
      long bytes = 0;
      for (Path inner : FileTrees.list(entry)) {
        bytes += sizeIfUnused(inner);
      }
      return bytes;
    }
    try (FileChannel file = FileChannel.open(entry)) {
      if (file.tryLock(0, Long.MAX_VALUE, true) == null) {
        throw inUse(null);
      }
      return file.size();
    } catch (OverlappingFileLockException e) {
      throw inUse(e);
    }
  }

  private StorageException inUse(Exception cause) {
    return new StorageException(
        "directory " + original + " is in use by a running node: stop that node", cause);
  }

  /** The directory for temporary files is often small. */
  private Path placeFor(long bytes) throws IOException {
    List<Path> places = new ArrayList<>();
    if (Files.isDirectory(stateFiles(original))) {
      // Links need the same file system. If this process is killed, the node deletes them.
      places.add(FilePool.in(original, disk).reading());
    }
    places.add(Path.of(System.getProperty("java.io.tmpdir")));
    Optional.ofNullable(original.toRealPath().getParent()).ifPresent(places::add);
    for (Path place : places) {
      if (Files.isWritable(place) && place.toFile().getUsableSpace() > bytes) {
        return place;
      }
    }
    throw new StorageException("a temporary copy of " + original + " needs " + bytes + " bytes in"
        + " one of " + places + ": make space, or name another directory with the Java option"
        + " -Djava.io.tmpdir");
  }

  /** Where the copy is. */
  public Path directory() {
    return copy.orElseThrow();
  }

  /** The same failure with the names of the original files, which the operator knows. */
  public StorageException aboutOriginal(StorageException failure) {
    return new StorageException(
        failure.getMessage().replace(directory().toString(), original.toString()), failure);
  }

  /** Deletes the copy. */
  @Override
  public void close() {
    locks.forEach(DirectoryLock::close);
    try {
      if (copy.isPresent()) {
        disk.deleteTree(copy.get());
      }
    } catch (IOException e) {
      LOG.warn("could not delete the temporary copy {}", directory(), e);
    }
  }
}
