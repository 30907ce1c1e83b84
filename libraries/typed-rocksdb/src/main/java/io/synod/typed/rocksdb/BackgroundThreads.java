package io.synod.typed.rocksdb;

import org.rocksdb.Env;
import org.rocksdb.Priority;

/**
 * The threads that flush and compact for all databases of a process. RocksDB sizes its two pools
 * for one database, however many there are. Raising {@code max_background_jobs} would enlarge them
 * too, but a {@link Sweeper} counts on one compaction at a time in its database.
 */
final class BackgroundThreads {
  /** So many compactions of {@link FileSizes#compaction} fit into the space that is kept free. */
  private static final int MOST = 4;

  private BackgroundThreads() {}

  /** The size of each pool. Half of the processors are left to the commands. */
  static int count(int processors, int databases) {
    return Math.max(1, Math.min(MOST, Math.min(processors / 2, databases)));
  }

  /** Never shrinks a pool, which the application may have enlarged for databases of its own. */
  static void provide(int processors, int databases) {
    int count = count(processors, databases);
    Env.getDefault().incBackgroundThreadsIfNeeded(count, Priority.LOW)
        .incBackgroundThreadsIfNeeded(count, Priority.HIGH);
  }
}
