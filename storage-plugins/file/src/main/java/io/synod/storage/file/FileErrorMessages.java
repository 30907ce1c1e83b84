package io.synod.storage.file;

import io.synod.api.storage.StorageException;
import java.io.IOException;
import java.nio.file.Path;

/** Error messages for problems with a file. */
public final class FileErrorMessages {
  /** The end of each message about damage. */
  public static final String ADVICE =
      "; the store cannot be trusted any more, but keep its directory, which may have the last copy"
          + " of the data. Replace this store only if the other members serve without it;"
          + " otherwise you may need a backup. See 'Damaged files' in docs/repair.md";

  private FileErrorMessages() {}

  static StorageException at(Path file, long offset, String what) {
    return new CorruptionException(offset, file + " is damaged at offset " + offset + ": " + what);
  }

  /** The files of a plugin are damaged, and the plugin itself has noticed it. */
  public static StorageException of(Path directory, String what, Throwable cause) {
    return new CorruptionException(0, directory + " is damaged: " + what, cause);
  }

  /** A file that the store had is missing. */
  public static StorageException missing(Path file, String why) {
    return new CorruptionException(0, file + " is missing: " + why);
  }

  /** The operating system cannot read the file. */
  public static StorageException unreadable(Path file, IOException cause) {
    return new StorageException(file + " cannot be read (" + cause.getMessage()
        + "): check the disk and the permissions", cause);
  }

  /** The disk is full or broken, or the file may not be written. */
  public static StorageException unwritable(Path file, IOException cause) {
    return new StorageException(file + " cannot be written or fsynced (" + cause.getMessage()
        + "): free space or repair the disk, then restart the node", cause);
  }
}
