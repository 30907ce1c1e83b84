package io.synod.runtime.store;

import io.synod.api.storage.StorageException;
import io.synod.files.Disk;
import io.synod.files.OwnerOnlyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Gives a directory a store that begins with data, so that no node starts with a part of it. The
 * store is written under another name first: beside a directory that does not exist, and inside an
 * empty one, which may be the root of a volume. All methods block.
 */
public final class NewDirectory {
  static final String INSIDE = "synod-unfinished";

  private NewDirectory() {}

  /** Writes a store, and closes it. */
  public interface Writer {
    /** The directory is missing or empty. */
    void writeTo(Path directory) throws StorageException;
  }

  /** Whether that directory exists and has entries. */
  public static boolean isInUse(Path directory) throws StorageException {
    try {
      return Files.exists(directory) && !FileTrees.list(directory).isEmpty();
    } catch (IOException e) {
      throw new StorageException("cannot read the directory " + directory + " (" + e + ")", e);
    }
  }

  /** Replaces nothing. The store is durable on return; if the writer throws, nothing is left. */
  public static void fill(Disk disk, Path directory, Writer writer) throws StorageException {
    try {
      if (Files.exists(directory)) {
        fillExisting(disk, directory.toAbsolutePath(), writer);
      } else {
        create(disk, directory.toAbsolutePath(), writer);
      }
    } catch (StorageException e) {
      throw e;
    } catch (IOException e) {
      throw new StorageException("cannot write a new store to " + directory + " (" + e + ")", e);
    }
  }

  private static void create(Disk disk, Path directory, Writer writer) throws IOException {
    Path unfinished = directory.resolveSibling(directory.getFileName() + ".unfinished");
    if (Files.exists(unfinished)) {
      throw new StorageException(unfinished + " is left from an earlier attempt: delete it first");
    }
    try {
      writer.writeTo(unfinished);
      disk.moveDurably(unfinished, directory);
    } finally {
      disk.deleteTree(unfinished);
    }
  }

  private static void fillExisting(Disk disk, Path directory, Writer writer) throws IOException {
    refuseUnfinished(directory);
    refuseOtherEntries(directory, List.of());
    Path unfinished = Files.createDirectory(directory.resolve(INSIDE));
    try {
      disk.forceDirectory(directory);
      writer.writeTo(unfinished);
      refuseOtherEntries(directory, List.of(unfinished)); // A node may have started just before.
    } catch (IOException | RuntimeException | Error e) {
      disk.deleteTree(unfinished);
      throw e;
    }
    OwnerOnlyFiles.restrict(directory);
    for (Path entry : FileTrees.list(unfinished)) {
      disk.moveDurably(entry, directory.resolve(entry.getFileName()));
    }
    disk.deleteTree(unfinished);
    disk.forceDirectory(directory);
  }

  static void refuseOtherEntries(Path directory, List<Path> own) throws IOException {
    if (!Files.isDirectory(directory) || !FileTrees.list(directory).equals(own)) {
      throw new StorageException(directory + " exists and is not an empty directory: the new store"
          + " needs a directory of its own");
    }
  }

  static void refuseUnfinished(Path directory) throws StorageException {
    if (Files.exists(directory.resolve(INSIDE))) {
      throw new StorageException("the new store in " + directory + " is not complete: wait for"
          + " the import, 'synod restore' or 'synod members force', or empty the directory and run"
          + " it again");
    }
  }
}
