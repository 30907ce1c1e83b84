package io.synod.runtime.host.store;

import io.synod.api.plugin.Settings;
import io.synod.storage.file.FileStoragePlugin;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;

/** The parts of a file system with so many bytes that the logs of a host may take. */
public record DiskShare(long total) {
  private static final int JOURNAL = 8;
  private static final int LOG_FILES = 8;
  /** Each of the two journals allocates two segments before it has a record. */
  private static final int SEGMENT = 64;
  private static final long LEAST_SEGMENT = 64 << 10;

  /** For that directory, which need not exist yet. Without a limit if the size cannot be read. */
  public static DiskShare of(Path directory) {
    Path existing = directory.toAbsolutePath();
    while (!Files.exists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    long total = existing.getFileSystem().equals(FileSystems.getDefault())
        ? existing.toFile().getTotalSpace() : 0;
    return new DiskShare(total > 0 ? total : Long.MAX_VALUE);
  }

  long ofJournal() {
    return total / JOURNAL;
  }

  public long ofLogFiles() {
    return total / LOG_FILES;
  }

  /** These settings, with segments that fit the disk. */
  Settings limited(Settings settings) {
    long segment = Math.max(LEAST_SEGMENT, Long.highestOneBit(total / SEGMENT));
    return settings.get(FileStoragePlugin.SEGMENT) > segment
        ? settings.with(FileStoragePlugin.SEGMENT, segment) : settings;
  }
}
