package io.synod.typed.rocksdb;

import io.synod.api.replication.DiskStateMachine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Compacts the key ranges that have deleted keys or many small files. RocksDB itself compacts only
 * when a level has grown, and moves files of rising keys down without merging them.
 *
 * <p>A sweep goes through all keys in small steps, each of which waits for room on the disk.
 * RocksDB's CompactOnDeletionCollector would not wait, and could fill the disk, because the node's
 * snapshot keeps the replaced files for a while. For one thread, but not that of commands.
 */
final class Sweeper {
  private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(5);
  /** A sweep is due when deletions hide such a part of the state, or of the room that is left. */
  private static final int DELETED_PART = 5;
  private static final long LEAST_BYTES = 256 << 10;
  /** Few deletions may hide large values. For them a process rewrites at most 1 MB a second. */
  private static final long NANOS_PER_BYTE = 1_000;
  private static final long LONG_REST_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int MOST_FILES_OF_STEP = 2 * FileSizes.FILES_IN_LEVEL_0;
  /** With room for fewer steps, the compactions of RocksDB are watched closely. */
  private static final int AMPLE_STEPS = 8;
  private static final byte[] FIRST_KEY = {};

  private final StateDatabase database;
  private final FileSizes sizes;
  private final RocksBudget budget;
  private final LongSupplier nanos;
  private final AtomicBoolean requested = new AtomicBoolean();
  /** Where the running sweep goes on. */
  private Optional<byte[]> cursor = Optional.empty();
  private long endedNanos;
  /** The last sweep began on a full disk, and so perhaps with only the first of many deletions. */
  private boolean beganEarly;

  private interface Work {
    void run() throws IOException;
  }

  /** The keys from {@code first} to {@code last}, in which so many files end. */
  private record Step(byte[] first, byte[] last, int files) {
    boolean overlaps(TableFile file) {
      return file.overlaps(first, last);
    }

    boolean isCrowded() {
      return files > MOST_FILES_OF_STEP;
    }
  }

  Sweeper(StateDatabase database, RocksBudget budget, LongSupplier nanos) {
    this.database = database;
    this.sizes = database.sizes();
    this.budget = budget;
    this.nanos = nanos;
    this.endedNanos = nanos.getAsLong() - REST_NANOS;
  }

  /** A range of keys was deleted, which counts as only one deletion. Any thread. */
  void request() {
    requested.set(true);
  }

  /** See {@link DiskStateMachine#reclaimSpace}. */
  boolean step(long roomBytes, boolean diskIsFull) throws IOException {
    List<TableFile> files = database.files();
    Optional<Backlog.Piece> piece =
        new Backlog(files, database.baseLevel(), sizes).nextPiece(roomBytes);
    boolean tight = roomBytes < AMPLE_STEPS * sizes.roomForStep();
    // Nobody watches RocksDB while a step blocks this thread, and the step counts on its room.
    boolean needsRoom = piece.isPresent() || tight && cursor.isPresent() && !database.hasViews();
    database.compactByItself(!diskIsFull && !needsRoom, roomBytes);
    if ((piece.isPresent() || tight) && database.isCompacting()) {
      return true; // that takes room, too, and may have to be RocksDB's last compaction
    } else if (piece.isPresent()) {
      boolean fits = piece.get().bytes() <= roomBytes;
      if (fits) {
        inTurn(() -> database.compact(piece.get()));
      }
      return fits;
    } else if (database.hasViews()) {
      return false;
    } else if (cursor.isPresent()) {
      return goOn(files, roomBytes, diskIsFull);
    } else if (roomBytes >= sizes.memtable() && isDue(files, roomBytes, diskIsFull)) {
      beganEarly = diskIsFull;
      requested.set(false);
      database.flush(true);
      cursor = Optional.of(FIRST_KEY);
    }
    return cursor.isPresent();
  }

  /** Leaves the work to a later call if another database has its turn. */
  private void inTurn(Work work) throws IOException {
    if (budget.sweeping().tryLock()) {
      try {
        work.run();
      } finally {
        budget.sweeping().unlock();
      }
    }
  }

  private boolean goOn(List<TableFile> files, long roomBytes, boolean diskIsFull)
      throws IOException {
    List<TableFile> wasteful = isSplintered(files) ? files
        : files.stream().filter(file -> mayWaste(file, diskIsFull)).toList();
    Optional<Step> next = steps(files, cursor.orElseThrow()).stream()
        .filter(step -> step.isCrowded() || wasteful.stream().anyMatch(step::overlaps)).findFirst();
    if (next.isEmpty()) {
      cursor = Optional.empty();
      endedNanos = nanos.getAsLong();
      return false;
    } else if (roomBytes < Math.min(sizes.roomForStep(), TableFile.bytesOf(files))) {
      return false;
    }
    inTurn(() -> {
      database.compact(next.get().first, next.get().last);
      cursor = Optional.of(EmptyRanges.after(next.get().last));
    });
    return true;
  }

  /** Each snapshot adds a file. Merging a tiny state costs nothing, and a host may have many. */
  private static boolean isSplintered(List<TableFile> files) {
    return files.size() > 2 && TableFile.bytesOf(files) < LEAST_BYTES;
  }

  /** A full disk also needs the space of overwritten values. */
  private static boolean mayWaste(TableFile file, boolean diskIsFull) {
    return file.counts().deletions() > 0 || diskIsFull && file.level() < TableFile.LAST_LEVEL;
  }

  private boolean isDue(List<TableFile> files, long roomBytes, boolean diskIsFull)
      throws IOException {
    TableFile.Counts all =
        files.stream().map(TableFile::counts).reduce(database.inMemory(), TableFile.Counts::plus);
    if (diskIsFull) {
      return requested.get() || all.deletions() > 0
          || files.stream().anyMatch(file -> mayWaste(file, true));
    }
    long rested = nanos.getAsLong() - endedNanos;
    long bytes = TableFile.bytesOf(files);
    double deletedBytes = (double) bytes * all.deletions() / Math.max(1, all.entries());
    boolean paysOff = beganEarly || deletedBytes * DELETED_PART >= Math.min(bytes, roomBytes)
        || rested >= LONG_REST_NANOS && rested / NANOS_PER_BYTE >= bytes * budget.databases();
    return rested >= REST_NANOS && (requested.get() || isSplintered(files)
        || all.deletions() > 0 && bytes >= LEAST_BYTES && paysOff
        || steps(files, FIRST_KEY).stream().anyMatch(Step::isCrowded));
  }

  /** Divides the keys from that one on. */
  private List<Step> steps(List<TableFile> files, byte[] from) {
    TreeMap<byte[], List<TableFile>> byLastKey = new TreeMap<>(Arrays::compareUnsigned);
    files.forEach(
        file -> byLastKey.computeIfAbsent(file.last(), key -> new ArrayList<>()).add(file));
    List<Step> steps = new ArrayList<>();
    byte[] first = from;
    long bytes = 0;
    int count = 0;
    for (Map.Entry<byte[], List<TableFile>> ending : byLastKey.tailMap(from).entrySet()) {
      bytes += TableFile.bytesOf(ending.getValue());
      count += ending.getValue().size();
      if (bytes >= sizes.step() || byLastKey.higherKey(ending.getKey()) == null) {
        steps.add(new Step(first, ending.getKey(), count));
        first = EmptyRanges.after(ending.getKey());
        bytes = 0;
        count = 0;
      }
    }
    return steps;
  }
}
