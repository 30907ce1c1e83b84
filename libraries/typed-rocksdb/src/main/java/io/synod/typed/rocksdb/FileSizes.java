package io.synod.typed.rocksdb;

/**
 * The sizes of a database's files and compactions. They follow the size of the disk, so that a
 * compaction fits into the space that the node keeps free.
 *
 * @param file the bytes of a table file
 */
record FileSizes(long file) {
  /** Each snapshot adds a small file to level 0. */
  static final int FILES_IN_LEVEL_0 = 8;
  private static final long LARGEST = 64L << 20;
  private static final long SMALLEST = 128L << 10;
  private static final int FILES_ON_DISK = 512;
  /** The sweeper looks every second, but may be late, and commands take room meanwhile too. */
  private static final int UNWATCHED_SECONDS = 4;

  /** For a file system of so many bytes; 0 if that is unknown. */
  static FileSizes onDisk(long total) {
    return new FileSizes(
        total == 0 ? LARGEST : Math.max(SMALLEST, Math.min(LARGEST, total / FILES_ON_DISK)));
  }

  long memtable() {
    return Math.min(file, LARGEST / 2);
  }

  long firstLevel() {
    return 4 * file;
  }

  long compaction() {
    return 8 * file;
  }

  /**
   * The bytes that compactions may read in a second. A snapshot keeps the files that they replace,
   * so they use up the room at this rate until the {@link Sweeper} looks again and stops them.
   */
  long compactionRate(long roomBytes) {
    return Math.max(file, Math.min(FILES_ON_DISK * file, roomBytes) / UNWATCHED_SECONDS);
  }

  /** The files of one step of the {@link Sweeper}. */
  long step() {
    return 4 * file;
  }

  /** What that step may write, because it also compacts the upper levels. */
  long roomForStep() {
    return 3 * compaction();
  }
}
