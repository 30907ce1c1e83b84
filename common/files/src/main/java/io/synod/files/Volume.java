package io.synod.files;

import io.synod.api.storage.ContentHash;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** The operations on which safety depends. The simulator crashes in them, and breaks them. */
@FunctionalInterface
public interface Volume {
  /** Makes the content of a file durable, or the names in a directory. */
  void force(Path path) throws IOException;

  /** Gives a file a second name, or makes a durable copy where the file system cannot. */
  default void link(Path existing, Path name) throws IOException {
    try {
      Files.createLink(name, existing);
    } catch (UnsupportedOperationException | FileSystemException e) {
      Files.copy(existing, name);
      force(name);
    }
  }

  /** Renames in one step, and replaces a file of that name. */
  default void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Deletes a file or a whole directory, if it exists. Does not follow links. */
  default void delete(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      for (Path entry : list(path)) {
        delete(entry);
      }
    }
    Files.deleteIfExists(path);
  }

  /** Creates the directory, or deletes what it has. */
  default Path emptied(Path directory) throws IOException {
    for (Path entry : list(Files.createDirectories(directory))) {
      delete(entry);
    }
    return directory;
  }

  /** Creates the directory, durably, if it is missing. Its parent must exist. */
  default Path created(Path directory) throws IOException {
    Files.createDirectories(directory);
    force(directory.getParent());
    return directory;
  }

  /** Whether both names exist, and are one file. */
  default boolean isSameFile(Path one, Path other) throws IOException {
    try {
      return Files.isSameFile(one, other);
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  /** Whether the file has this content. Reads all of it. */
  default boolean matches(Path file, String hash) throws IOException {
    return hash(file).equals(hash);
  }

  /** The SHA-256 hash of a file. */
  static String hash(Path file) throws IOException {
    return ContentHash.of(out -> {
      byte[] buffer = new byte[(int) Math.min(Files.size(file) + 1, 1 << 17)];
      try (InputStream in = Files.newInputStream(file)) {
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
          out.write(buffer, 0, count);
        }
      }
    });
  }

  /** The entries of a directory, sorted. */
  static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.sorted().toList();
    }
  }
}
