package io.synod.files;

import io.synod.api.storage.ContentHash;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The file system, as stores use it. Each fsync, rename and link goes through here, so that tests
 * and the simulator can lose the power there. Any thread; every method may block as long as the
 * operating system does.
 */
public interface Disk {
  /** The unit of {@link #direct} files, in bytes. */
  int BLOCK = 4096;

  /** A buffer for {@link #direct} files; {@code bytes} is a multiple of {@link #BLOCK}. */
  static ByteBuffer alignedBuffer(int bytes) {
    return ByteBuffer.allocateDirect(bytes + BLOCK - 1).alignedSlice(BLOCK);
  }

  /** Opens for reading only. */
  DiskFile read(Path path) throws IOException;

  /** Opens an existing file for reading and writing. */
  DiskFile update(Path path) throws IOException;

  /** As {@link #update}, for a small file that is overwritten very often and never shortened. */
  default DiskFile map(Path path) throws IOException {
    return update(path);
  }

  /**
   * As {@link #update}, but without the cache of the operating system where that is possible. This
   * saves processor time and memory for data that is written once and rarely read. Offsets and
   * lengths must be multiples of {@link #BLOCK}, and buffers must come from {@link #alignedBuffer}.
   * Writes still need a force.
   */
  default DiskFile direct(Path path) throws IOException {
    return update(path);
  }

  /** Creates or empties a file, for reading and writing. */
  DiskFile create(Path path) throws IOException;

  /** Renames atomically; replaces an existing file of that name. */
  void move(Path from, Path to) throws IOException;

  /** Deletes the file if it exists. */
  void delete(Path path) throws IOException;

  /**
   * Makes creations, renames and deletions in the directory durable. Does nothing on a system that
   * cannot open directories.
   */
  void forceDirectory(Path directory) throws IOException;

  /** Makes the content of a closed file durable, also if other code has written it. */
  default void force(Path path) throws IOException {
    // Windows forces only what is open for writing. An immutable file may be read-only.
    try (DiskFile file = Files.isWritable(path) ? update(path) : read(path)) {
      file.force(true);
    }
  }

  /** Gives a file a second name, or makes a durable copy where the file system cannot. */
  void link(Path existing, Path name) throws IOException;

  /** Writes the content of a new file. */
  interface Content {
    void writeTo(DiskFile file) throws IOException;
  }

  /** Gives a file this content, durably. After a crash it has the old or the new content. */
  default void replace(Path path, Path temporary, Content content) throws IOException {
    try (DiskFile file = create(temporary)) {
      content.writeTo(file);
      file.force(true);
    }
    moveDurably(temporary, path);
  }

  /** Renames a file or directory whose content is durable. The new name is durable on return. */
  default void moveDurably(Path from, Path to) throws IOException {
    move(from, to);
    forceDirectory(parent(to));
    if (!parent(from).equals(parent(to))) {
      forceDirectory(parent(from));
    }
  }

  private static Path parent(Path path) {
    return path.toAbsolutePath().getParent();
  }

  /** Deletes a file or a whole directory, if it exists. Does not follow links. */
  default void deleteTree(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      for (Path entry : list(path)) {
        deleteTree(entry);
      }
    }
    delete(path);
  }

  /** Creates the directory, or deletes what it has. */
  default Path emptied(Path directory) throws IOException {
    for (Path entry : list(Files.createDirectories(directory))) {
      deleteTree(entry);
    }
    return directory;
  }

  /** Creates the directories above that path, durably, as far as they are missing. */
  default void createParents(Path path) throws IOException {
    if (parent(path) != null && !Files.exists(parent(path))) {
      created(parent(path));
    }
  }

  /** Creates the directory if it is missing. Its name is durable on return. */
  default Path created(Path directory) throws IOException {
    createParents(directory);
    Files.createDirectories(directory);
    forceDirectory(parent(directory));
    return directory;
  }

  /** The bytes that this process can still write to the file system of that directory. */
  long freeSpace(Path directory) throws IOException;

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
