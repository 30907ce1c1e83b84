package io.synod.runtime.store;

import io.synod.api.storage.StorageException;
import io.synod.files.Disk;
import io.synod.storage.file.DirectoryLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The subdirectory of a store in which a conversion prepares the new store. It lies inside, because
 * the directory of a store may be a mount point. While it exists, no node starts with the directory
 * or with a store in the subdirectory.
 *
 * <pre>
 * 1. write the new store to converting/writing, rename it to converting/new, and check it
 * 2. move the files of the old store to converting/old
 * 3. rename converting/new to converting/complete
 * 4. delete converting/old, move the files of converting/complete up, delete converting
 * </pre>
 *
 * <p>If the old storage does not name its files, those of a user may be among them. Step 2 then
 * moves everything to converting/kept, and step 4 moves that to {@value #REPLACED}, where no node
 * starts either.
 *
 * <p>Step 3 decides: {@link #settle} undoes a conversion that has ended before it, and finishes one
 * that has ended after it. One thread; all methods block.
 */
final class Staging implements AutoCloseable {

  static final String NAME = "synod-converting";
  static final String REPLACED = "synod-replaced";

  private final Path directory;
  private final Path root;
  private final DirectoryLock lock;
  private final Disk disk;

  /** Creates the subdirectory, or takes over that of a conversion that has crashed. */
  Staging(Path directory, Disk disk) throws IOException {
    this.directory = directory.toRealPath();
    this.root = Files.createDirectories(this.directory.resolve(NAME));
    this.disk = disk;
    disk.forceDirectory(this.directory);
    try {
      this.lock = DirectoryLock.take(root);
    } catch (StorageException e) {
      throw e.getCause() != null ? e : new StorageException(
          "another conversion of " + directory + " is running: wait until it has ended", e);
    }
  }

  static boolean existsIn(Path directory) {
    return Files.exists(directory.resolve(NAME));
  }

  /** Where the files of a store may be, whether or not it is being converted. */
  static Stream<Path> placesOfStore(Path directory) {
    Path root = directory.resolve(NAME);
    return Stream.of(directory, root.resolve("old"), root.resolve("kept"),
        root.resolve("complete"));
  }

  static void refuseUnfinished(Path directory) throws StorageException {
    NewDirectory.refuseUnfinished(directory);
    if (existsIn(directory)) {
      throw new StorageException("the conversion of " + directory + " to another storage has not"
          + " ended: wait for 'synod storage convert', or run it again. Delete no files");
    }
    Path parent = directory.toAbsolutePath().normalize().getParent();
    if (parent != null && (parent.endsWith(NAME) || parent.endsWith(REPLACED))) {
      throw new StorageException(directory + " is an "
          + (parent.endsWith(NAME) ? "unfinished" : "outdated") + " copy of a store, with which no"
          + " node may run: use the original directory");
    }
  }

  Path writing() {
    return root.resolve("writing");
  }

  private Path written() {
    return root.resolve("new");
  }

  private Path old() {
    return root.resolve("old");
  }

  private Path kept() {
    return root.resolve("kept");
  }

  private Path complete() {
    return root.resolve("complete");
  }

  /** Renames the closed store, so that its check shows that it works at another place. */
  Path moveWritten() throws IOException {
    disk.moveDurably(writing(), written());
    return written();
  }

  /** Steps 2 and 3. Both stores are closed; {@code former} names the files of the old one. */
  void commit(Optional<Predicate<String>> former) throws IOException {
    Path aside = Files.createDirectory(former.isPresent() ? old() : kept());
    disk.forceDirectory(root);
    for (Path entry : FileTrees.list(directory)) {
      if (!entry.equals(root) && StoreOwners.mayBelongTo(former, entry.getFileName().toString())) {
        disk.moveDurably(entry, aside.resolve(entry.getFileName()));
      }
    }
    for (Path entry : FileTrees.list(written())) {
      Path taken = directory.resolve(entry.getFileName());
      if (Files.exists(taken, LinkOption.NOFOLLOW_LINKS)) {
        throw new StorageException("the new store needs the name " + taken + ": move that away");
      }
    }
    disk.moveDurably(written(), complete());
  }

  /** Whether step 3 is done. */
  boolean isCommitted() {
    return Files.exists(complete());
  }

  /** Leaves one whole store in the directory, and no subdirectory. May be repeated. */
  void settle() throws IOException {
    // Deleting comes first: on a full disk, renaming may need the space.
    if (isCommitted()) {
      delete(old());
      keep();
      moveUp(complete());
    } else {
      delete(writing());
      delete(written());
      moveUp(old());
      moveUp(kept());
    }
    delete(root);
  }

  /** Each conversion gets the next number. */
  private void keep() throws IOException {
    if (Files.exists(kept())) {
      Path replaced = Files.createDirectories(directory.resolve(REPLACED));
      disk.forceDirectory(directory);
      int number = 1;
      while (Files.exists(replaced.resolve(Integer.toString(number)), LinkOption.NOFOLLOW_LINKS)) {
        number++;
      }
      disk.moveDurably(kept(), replaced.resolve(Integer.toString(number)));
    }
  }

  private void moveUp(Path from) throws IOException {
    if (Files.exists(from)) {
      for (Path entry : FileTrees.list(from)) {
        disk.moveDurably(entry, directory.resolve(entry.getFileName()));
      }
    }
  }

  private void delete(Path path) throws IOException {
    disk.deleteTree(path);
    disk.forceDirectory(path.getParent());
  }

  @Override
  public void close() {
    lock.close();
  }
}
