package io.synod.transport.shm;

import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.TransportException;
import io.synod.legacy.OldFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

/**
 * The directory of one node that listens: the file {@code listener}, by which peers find the node,
 * and the rings of the peers that write to it.
 */
final class ListenerDirectory implements AutoCloseable {
  private final Path directory;
  private final FileChannel lock;
  private final MappedFile file;
  private final SharedFileHeader listener;

  private ListenerDirectory(Path directory, FileChannel lock, MappedFile file,
      SharedFileHeader listener) {
    this.directory = directory;
    this.lock = lock;
    this.file = file;
    this.listener = listener;
  }

  static Path at(Path shared, PeerAddress address) {
    return shared.resolve(Integer.toString(address.port()));
  }

  static Path listenerFile(Path shared, PeerAddress address) {
    return at(shared, address).resolve("listener");
  }

  static Path ring(Path shared, PeerAddress reader, PeerAddress writer) {
    return at(shared, reader).resolve(writer.port() + ".ring");
  }

  /**
   * Takes over the directory of an earlier run, notifies the writers of that run, and creates a new
   * file {@code listener}.
   */
  static ListenerDirectory open(Path shared, PeerAddress address, SharedFileHeader.ProcessRun run)
      throws TransportException {
    Path directory = at(shared, address);
    FileChannel lock = null;
    try {
      Files.createDirectories(shared.toAbsolutePath().getParent());
      createPrivate(shared);
      createPrivate(directory);
      lock = FileChannel.open(
          directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      takeLock(directory, lock);
      endEarlierRun(directory.resolve("listener"));
      Files.deleteIfExists(directory.resolve(OldFiles.SHARED_MEMORY_LISTENER));
      MappedFile file = MappedFile.create(directory.resolve("listener"), SharedFileHeader.BYTES);
      SharedFileHeader listener = SharedFileHeader.write(file, SharedFileHeader.LISTENER, run, 0);
      listener.alive(System.nanoTime());
      file.publish();
      return new ListenerDirectory(directory, lock, file, listener);
    } catch (IOException e) {
      closeQuietly(lock);
      throw new TransportException("node " + run.endpoint().self()
          + " cannot use shared memory in "
          + directory + ": " + why(e) + "; or give all nodes of this host another "
          + ShmTransportPlugin.DIRECTORY.key(), e);
    }
  }

  /**
   * The message with the class of the exception, because some messages are only a path. Messages of
   * a {@link CorruptFileException} are complete.
   */
  static String why(IOException e) {
    return e instanceof CorruptFileException ? e.getMessage() : e.toString();
  }

  private static void createPrivate(Path directory) throws IOException {
    boolean posix = FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
    FileAttribute<?>[] ownerOnly = posix ? new FileAttribute<?>[] {
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))}
        : new FileAttribute<?>[0];
    try {
      Files.createDirectory(directory, ownerOnly);
    } catch (FileAlreadyExistsException e) {
      if (!Files.isDirectory(directory)) {
        throw new CorruptFileException(directory, 0, "begins a file where a directory should be");
      } else if (posix) {
        // Fails unless this user owns the directory: another user could have created it to read the
        // messages.
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
      }
    }
  }

  private static void takeLock(Path directory, FileChannel channel) throws IOException {
    FileLock lock;
    try {
      lock = channel.tryLock();
    } catch (OverlappingFileLockException e) {
      lock = null;
    }
    if (lock == null) {
      throw new IOException(directory + " is in use by a running node: ports must differ");
    }
  }

  /** Writers see that the earlier run is over before they see the new file {@code listener}. */
  private static void endEarlierRun(Path listener) throws IOException {
    if (Files.exists(listener)) {
      try (MappedFile left = MappedFile.open(listener)) {
        SharedFileHeader.read(left, SharedFileHeader.LISTENER).end();
      }
    }
  }

  /** The files of all rings in the directory. */
  List<Path> rings() throws IOException {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> rings = Files.newDirectoryStream(directory, "*.ring")) {
      rings.forEach(found::add);
    }
    return found;
  }

  void alive(long nanos) {
    listener.alive(nanos);
  }

  @Override
  public void close() {
    listener.end();
    try {
      Files.deleteIfExists(file.path());
    } catch (IOException e) {
      // The file says that its owner is gone; the next run replaces it.
      file.close();
      closeQuietly(lock);
      return;
    }
    file.close();
    closeQuietly(lock);
  }

  private static void closeQuietly(FileChannel channel) {
    try {
      if (channel != null) {
        channel.close();
      }
    } catch (IOException e) {
      // Nothing was written through the file, and closing releases the lock even if it fails.
      return;
    }
  }
}
