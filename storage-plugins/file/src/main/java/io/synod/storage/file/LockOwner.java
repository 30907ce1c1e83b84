package io.synod.storage.file;

import io.synod.security.SafeLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The process id in the file of a {@link DirectoryLock}. It counts only while Linux shows that the
 * process has this very file open. So it means nothing after a crash, in a copy of the directory,
 * or when another program gets the id.
 */
final class LockOwner {
  private static final SafeLog LOG = SafeLog.of(LockOwner.class);
  private static final int LONGEST_ID = 20;

  private LockOwner() {}

  /** Reads through {@code open}, because to close a second channel would drop the lock. */
  static boolean isAnotherProcess(FileChannel open, Path file) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(LONGEST_ID);
    open.read(bytes, 0);
    String id = StandardCharsets.US_ASCII.decode(bytes.flip()).toString().strip();
    if (!id.matches("[0-9]+") || isThisProcess(id)) {
      return false;
    }
    try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc", id, "fd"))) {
      for (Path descriptor : descriptors) {
        if (leadsTo(descriptor, file)) {
          return true;
        }
      }
      return false;
    } catch (IOException | DirectoryIteratorException goneOrOfAnotherUser) {
      return false;
    }
  }

  /** Threads get their ids from the same range, and {@code /proc} shows them as processes. */
  private static boolean isThisProcess(String id) {
    return Files.exists(Path.of("/proc/self/task", id));
  }

  /** Compares the names first, because a look at a file of another mount may hang. */
  private static boolean leadsTo(Path descriptor, Path file) {
    try {
      return Files.readSymbolicLink(descriptor).endsWith(file.getFileName())
          && Files.isSameFile(descriptor, file);
    } catch (IOException closedMeanwhile) {
      return false;
    }
  }

  /** The id in {@code /proc}, which a container may share with its machine. */
  private static String ownId() {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self")).toString();
    } catch (IOException | UnsupportedOperationException noLinux) {
      return "";
    }
  }

  static void become(FileChannel open) {
    write(open, ownId());
  }

  /** Leaves the file as a stopped store has it. */
  static void resign(FileChannel open) {
    write(open, "");
  }

  /** An interrupt would close the channel, and so drop the lock. */
  private static void write(FileChannel open, String id) {
    boolean interrupted = Thread.interrupted();
    try {
      open.truncate(0).write(StandardCharsets.US_ASCII.encode(id), 0);
    } catch (IOException e) {
      LOG.debug("the lock file cannot be written; a full disk must not prevent a start", e);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
