package io.synod.runtime.store;

import io.synod.api.storage.StorageException;
import io.synod.files.Disk;
import io.synod.files.OwnerOnlyFiles;
import io.synod.storage.file.DirectoryLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * As {@link NewDirectory}, for an import, which the next start continues after a crash. The store
 * is written to {@code writing}, renamed to {@code complete}, and moved up from there. Both are in
 * a locked directory that only imports use, so the remains of a restore are never taken for them.
 * All methods block.
 */
public final class ImportDirectory {
  private final Disk disk;
  private final Path directory;
  private final Path unfinished;
  private final Path work;
  private final Path complete;

  private interface Step {
    void run() throws IOException;
  }

  public ImportDirectory(Disk disk, Path directory) {
    this.disk = disk;
    this.directory = directory.toAbsolutePath();
    this.unfinished = this.directory.resolve(NewDirectory.INSIDE);
    this.work = unfinished.resolve("import");
    this.complete = work.resolve("complete");
  }

  /**
   * Finishes an import that had written its whole store before the crash.
   *
   * @return whether one had not: then {@link #fill} or {@link #discard} must follow
   */
  public boolean recover() throws StorageException {
    try {
      if (!Files.isDirectory(work)) {
        deleteIfEmpty(unfinished);
        return false;
      } else if (!Files.exists(complete) && FileTrees.list(directory).equals(List.of(unfinished))) {
        return true;
      }
      locked(this::moveUp);
      removeWork();
      return false;
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /** Replaces no store. The new one is durable on return; if the writer throws, nothing is left. */
  public void fill(NewDirectory.Writer writer) throws StorageException {
    boolean existed = Files.exists(directory);
    try {
      disk.created(work);
      OwnerOnlyFiles.restrict(directory);
      locked(() -> {
        try {
          write(writer);
        } catch (IOException | RuntimeException | Error e) {
          removeWork();
          if (!existed) {
            deleteIfEmpty(directory);
          }
          throw e;
        }
        moveUp();
      });
      removeWork();
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /** Deletes what an import that did not write its whole store has left. */
  public void discard() throws StorageException {
    try {
      locked(this::removeWork);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private void write(NewDirectory.Writer writer) throws IOException {
    Path writing = work.resolve("writing");
    disk.deleteTree(writing);
    NewDirectory.refuseOtherEntries(directory, List.of(unfinished));
    writer.writeTo(writing);
    NewDirectory.refuseOtherEntries(directory, List.of(unfinished)); // A node may have started.
    disk.moveDurably(writing, complete);
  }

  private void moveUp() throws IOException {
    if (Files.exists(complete)) {
      for (Path entry : FileTrees.list(complete)) {
        disk.moveDurably(entry, directory.resolve(entry.getFileName()));
      }
    }
  }

  /** The lock tells an import that runs from one that was killed. */
  private void locked(Step step) throws IOException {
    DirectoryLock lock = DirectoryLock.take(work.toRealPath());
    try (lock) {
      step.run();
    }
  }

  private void removeWork() throws IOException {
    disk.deleteTree(work);
    deleteIfEmpty(unfinished);
    disk.forceDirectory(directory);
  }

  private void deleteIfEmpty(Path path) throws IOException {
    if (Files.isDirectory(path) && Disk.list(path).isEmpty()) {
      disk.delete(path);
    }
  }

  private StorageException failure(IOException e) {
    return e instanceof StorageException known ? known
        : new StorageException("cannot write a new store to " + directory + " (" + e + ")", e);
  }
}
