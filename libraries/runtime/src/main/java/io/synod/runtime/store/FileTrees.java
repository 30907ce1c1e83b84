package io.synod.runtime.store;

import io.synod.files.Disk;
import io.synod.storage.file.VolumeEntries;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Operations on directories, whatever storage has filled them. */
final class FileTrees {

  private FileTrees() {}

  /** The entries of a directory, sorted; without those of the system, such as lost+found. */
  static List<Path> list(Path directory) throws IOException {
    return Disk.list(directory).stream().filter(entry -> !VolumeEntries.contains(entry)).toList();
  }

  static void copy(Path from, Path to) throws IOException {
    Files.copy(from, to);
    if (Files.isDirectory(from)) {
      for (Path entry : list(from)) {
        copy(entry, to.resolve(entry.getFileName()));
      }
    }
  }

  /** Whether a copy of a file, or any file in a copy of a directory, has lost data at its end. */
  static boolean hasShrunk(Path copy, Path original) throws IOException {
    if (!Files.isDirectory(copy)) {
      return Files.isRegularFile(original) && hasDataFrom(Files.size(copy), original);
    }
    for (Path entry : list(copy)) {
      if (hasShrunk(entry, original.resolve(entry.getFileName()))) {
        return true;
      }
    }
    return false;
  }

  /** Zeros are space that was allocated in advance. */
  private static boolean hasDataFrom(long offset, Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      InputStream rest = new BufferedInputStream(Channels.newInputStream(channel.position(offset)));
      int next = rest.read();
      while (next == 0) {
        next = rest.read();
      }
      return next > 0;
    }
  }
}
