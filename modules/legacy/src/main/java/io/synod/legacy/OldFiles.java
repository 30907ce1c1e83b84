package io.synod.legacy;

/** The files of a82f4a2, where they differ from today's. */
public final class OldFiles {
  /** The version in the headers of its segments and snapshots. Snapshot files differ in no more. */
  public static final int VERSION = 1;
  /** The file by which a node with the transport {@code shm} showed that it listens. */
  public static final String SHARED_MEMORY_LISTENER = "door";
  /** Begins the name of the file in a shared storage that has the last run of a process. */
  public static final String SHARED_STORAGE_RUN = "life-";

  private OldFiles() {}

  /**
   * The position that is mixed into the checksums of a segment. It is the segment's first one;
   * version 1 did not use files twice, and mixed in none.
   */
  public static long checksumPosition(int version, long first) {
    return version == VERSION ? 0 : first;
  }
}
