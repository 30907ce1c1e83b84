package io.synod.storage.file;

import java.nio.file.Path;
import java.util.Set;

/**
 * What systems put into a directory by themselves, mostly into the root of a new volume. Such an
 * entry does not make a directory used. It is left alone, and often only root may read it.
 */
public final class VolumeEntries {
  private static final Set<String> NAMES = Set.of(
      "lost+found", // ext4
      ".snapshot", ".zfs", // NFS servers, ZFS
      "System Volume Information", "$RECYCLE.BIN", // Windows
      ".DS_Store", ".fseventsd", ".Spotlight-V100", ".TemporaryItems", ".Trashes"); // macOS

  private VolumeEntries() {}

  /** Whether an entry of this name is one of them. */
  public static boolean contains(String name) {
    return NAMES.contains(name);
  }

  /** Whether this entry of a directory is one of them. */
  public static boolean contains(Path entry) {
    return contains(entry.getFileName().toString());
  }
}
