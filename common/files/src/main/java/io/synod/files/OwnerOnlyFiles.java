package io.synod.files;

import io.synod.security.SafeLog;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.Set;

/**
 * Creates directories and files that only their owner may read, because they hold all data of a
 * service. If the file system does not support such permissions, its default ones apply.
 */
public final class OwnerOnlyFiles {
  private static final SafeLog LOG = SafeLog.of(OwnerOnlyFiles.class);

  private static final Set<PosixFilePermission> DIRECTORY =
      PosixFilePermissions.fromString("rwx------");
  private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");

  private OwnerOnlyFiles() {}

  /** Removes the access of other users to a directory; logs a warning if that is not possible. */
  public static void restrict(Path directory) {
    if (!isPosix()) {
      return;
    }
    try {
      // The owner gains nothing: a directory may be read-only on purpose.
      Set<PosixFilePermission> permissions = EnumSet.noneOf(PosixFilePermission.class);
      permissions.addAll(Files.getPosixFilePermissions(directory));
      if (permissions.retainAll(DIRECTORY)) {
        Files.setPosixFilePermissions(directory, permissions);
      }
    } catch (IOException e) {
      LOG.warn("other users may be able to read {}, which holds all data of this node, and its"
          + " permissions cannot be changed ({}): let the user that runs the node own it",
          directory, e.toString());
    }
  }

  /** The permissions of a new file. */
  public static FileAttribute<?>[] file() {
    return isPosix() ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(FILE)}
        : new FileAttribute<?>[0];
  }

  private static boolean isPosix() {
    return FileSystems.getDefault().supportedFileAttributeViews().contains("posix");
  }
}
