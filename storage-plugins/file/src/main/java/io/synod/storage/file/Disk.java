package io.synod.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/**
 * The few operations on files that a store needs; tests inject faults here. Any thread; every
 * method may block as long as the operating system does.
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
}
