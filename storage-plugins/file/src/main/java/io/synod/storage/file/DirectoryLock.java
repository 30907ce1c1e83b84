package io.synod.storage.file;

import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.OwnerOnlyFiles;
import io.synod.files.StoreGuard;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Prevents that two nodes, in this process or in two, use the same directory. Locks its file
 * {@code lock}. Any thread.
 *
 * <p>POSIX drops the lock silently when any code of this process closes that file, for example
 * after reading it. So the file of a running store also names the {@link LockOwner}, and that store
 * takes the lock again at each check, for processes that cannot see this one. If such a process has
 * been quicker, the guard of the store warns.
 */
public final class DirectoryLock implements AutoCloseable {
  /**
   * The directories that this process has locked. The set belongs to the whole process, like the
   * lock of the operating system: if the process opened and closed the file a second time, the
   * system would silently release the first lock.
   */
  private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

  private final Path directory;
  private volatile FileChannel channel;
  private volatile Optional<Object> lockedFile;
  private volatile boolean contested;
  private List<FileLock> parts;
  private boolean namesOwner;

  private DirectoryLock(Path directory, FileChannel channel) throws IOException {
    this.directory = directory;
    this.channel = channel;
    this.parts = lock(channel).orElseThrow(() -> locked(directory));
    this.lockedFile = presentFile();
  }

  /**
   * Locks the directory at once, or throws an exception that names the directory and the reason.
   *
   * @param directory a real path, without links
   */
  public static DirectoryLock take(Path directory) throws StorageException {
    if (!HELD.add(directory)) {
      throw locked(directory);
    }
    FileChannel channel = null;
    try {
      channel = open(directory);
      return new DirectoryLock(directory, channel);
    } catch (StorageException e) {
      release(directory, channel);
      throw e;
    } catch (IOException e) {
      release(directory, channel);
      throw new StorageException("directory " + directory
          + " cannot be locked (" + e.getMessage() + "): use a file system with locks", e);
    }
  }

  /** Throws if a running node has that directory, which need not exist. Changes no store. */
  public static void refuseIfTaken(Path directory) throws StorageException {
    if (Files.isWritable(new StoreFiles(directory).lock())) {
      try {
        take(directory.toRealPath()).close();
      } catch (IOException e) {
        throw e instanceof StorageException known ? known
            : FileErrorMessages.unreadable(directory, e);
      }
    }
  }

  /** Others need the whole file, so one part keeps them out while the other is taken again. */
  private Optional<List<FileLock>> lock(FileChannel file) throws IOException {
    try {
      FileLock first = file.tryLock(0, 1, false);
      FileLock rest = first == null ? null : file.tryLock(1, Long.MAX_VALUE - 1, false);
      return rest == null || LockOwner.isAnotherProcess(file, new StoreFiles(directory).lock())
          ? Optional.empty() : Optional.of(Arrays.asList(first, rest));
    } catch (OverlappingFileLockException ofAnotherClassLoader) {
      return Optional.empty();
    }
  }

  /** Call it once the directory is in use, so that a start that is refused changes no file. */
  public synchronized void nameOwner() {
    LockOwner.become(channel);
    namesOwner = true;
  }

  /** If another process holds a part, a later call gets it. */
  private synchronized void holdAgain() throws IOException {
    boolean missed = false;
    for (int i = 0; i < parts.size(); i++) {
      FileLock part = parts.get(i);
      part.release();
      FileLock again = channel.tryLock(part.position(), part.size(), false);
      if (again == null) {
        missed = true;
      } else {
        parts.set(i, again);
      }
    }
    if (contested && !missed) {
      nameOwner(); // the other process may have written its own id
    }
    contested = missed;
  }

  private Optional<Object> presentFile() throws IOException {
    try {
      return Optional.ofNullable(Files.readAttributes(
          new StoreFiles(directory).lock(), BasicFileAttributes.class).fileKey());
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** The lock of a deleted file keeps nobody out, so the guard of that store takes it again. */
  StoreGuard.Claim claimOf(StoreIdentity store) {
    return new StoreGuard.Claim() {
      @Override
      public boolean isIntact() throws IOException {
        if (!lockedFile.equals(presentFile())) {
          return false;
        }
        holdAgain();
        return true;
      }

      @Override
      public boolean isContested() {
        return contested;
      }

      @Override
      public void announce() {
        nameOwner();
      }

      @Override
      public void renew() throws IOException {
        if (!IdentityFile.owner(directory).orElse(store).equals(store)) {
          throw new IOException("the directory has another store now");
        }
        lockAgain();
      }
    };
  }

  private synchronized void lockAgain() throws IOException {
    FileChannel next = open(directory);
    FileChannel needless = next;
    try {
      parts = lock(next).orElseThrow(
          () -> new IOException("another process uses the directory now"));
      lockedFile = presentFile();
      needless = channel;
      channel = next;
      contested = false;
      nameOwner();
    } finally {
      needless.close();
    }
  }

  private static FileChannel open(Path directory) throws StorageException {
    try {
      return FileChannel.open(new StoreFiles(directory).lock(),
          Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
          OwnerOnlyFiles.file());
    } catch (IOException e) {
      throw new StorageException("directory " + directory + " is not writable ("
          + e + "): give the node a directory that it may write to", e);
    }
  }

  private static StorageException locked(Path directory) {
    return new StorageException("directory " + directory + " is in use by a running node:"
        + " stop that node, or give this one a directory of its own");
  }

  private static void release(Path directory, FileChannel channel) {
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      // Closing releases the lock even if it fails.
      return;
    } finally {
      HELD.remove(directory);
    }
  }

  @Override
  public synchronized void close() {
    if (channel.isOpen()) {
      if (namesOwner) {
        LockOwner.resign(channel);
      }
      release(directory, channel);
    }
  }
}
