package io.synod.typed.rocksdb;

import io.synod.api.replication.DiskStateMachine;
import io.synod.api.storage.StorageException;
import io.synod.files.HardLinks;
import io.synod.files.NativeLibrary;
import io.synod.typed.bytes.Overlay;
import io.synod.typed.bytes.SortedBytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.BiPredicate;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Checkpoint;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.FlushOptions;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.Options;
import org.rocksdb.RateLimiter;
import org.rocksdb.RateLimiterMode;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;
import org.rocksdb.Status;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * A RocksDB database without a write-ahead log. Its first error is final, so that no command can
 * turn it into a result. One thread uses it; others may read views, compact it, and write a
 * checkpoint.
 */
final class StateDatabase implements SortedBytes {
  /** The default of RocksDB, which a rate limiter would replace. */
  private static final long SLOWED_WRITE_RATE = 16L << 20;
  private static final long ARENA_BYTES = 128L << 10;
  /** The filter of a memtable is allocated at once, so only the first databases get a large one. */
  private static final int LARGE_FILTERS = 8;
  private static final long BLOCK_BYTES = 8L << 10;
  /** The default of a later RocksDB could be one that the previous release cannot read. */
  private static final int TABLE_FORMAT = 7;
  private static final double FILTER_BITS = 10;

  private final Path directory;
  private final Deque<AbstractNativeReference> natives = new ArrayDeque<>();
  private final RocksDB rocks;
  private final WriteOptions withoutLog;
  private final RocksBudget budget;
  /** About the size of the memtable that takes the writes. */
  private final AtomicLong active = new AtomicLong();
  /** Native code crashes the process if the database is closed under it. */
  private final ReadWriteLock use = new ReentrantReadWriteLock();
  private final FileSizes sizes;
  private final CompactRangeOptions toLastLevel;
  private final RateLimiter pace;
  private final AtomicInteger views = new AtomicInteger();
  /** For the thread of the {@link Sweeper}. */
  private boolean compactsByItself = true;
  private volatile boolean opened;
  private volatile boolean closed;
  private volatile IOException failure;

  private interface Call<T> {
    T run() throws RocksDBException;
  }

  private interface Action {
    void run() throws RocksDBException;
  }

  StateDatabase(Path directory, RocksBudget budget) throws IOException {
    this(directory, budget, rate -> new RateLimiter(rate, RateLimiter.DEFAULT_REFILL_PERIOD_MICROS,
        RateLimiter.DEFAULT_FAIRNESS, RateLimiterMode.READS_ONLY));
  }

  /** {@code limiter} gets the first pace of the compactions. The database closes its result. */
  StateDatabase(Path directory, RocksBudget budget, LongFunction<RateLimiter> limiter)
      throws IOException {
    this.budget = budget;
    this.directory = directory;
    this.sizes = FileSizes.onDisk(directory.toFile().getTotalSpace());
    loadLibrary(directory);
    try {
      // Files that were moved to the last level as they were still have their deletions.
      toLastLevel = own(new CompactRangeOptions()).setAllowWriteStall(true)
          .setExclusiveManualCompaction(false).setBottommostLevelCompaction(
              CompactRangeOptions.BottommostLevelCompaction.kForceOptimized);
      toLastLevel.setCanceled(false); // only a flag that exists before a compaction can end it
      pace = own(limiter.apply(sizes.compactionRate(directory.toFile().getUsableSpace() / 2)));
      withoutLog = own(new WriteOptions().setDisableWAL(true));
      rocks = own(RocksDB.open(options(), directory.toString()));
      opened = true;
    } catch (RocksDBException | RuntimeException | LinkageError e) {
      close();
      throw new IOException("RocksDB cannot open " + directory + ": " + e.getMessage(), e);
    }
  }

  private <T extends AbstractNativeReference> T own(T resource) {
    natives.push(resource);
    return resource;
  }

  private Options options() {
    return own(new Options()).setCreateIfMissing(true)
        .setTableFormatConfig(new BlockBasedTableConfig().setBlockSize(BLOCK_BYTES)
            .setFormatVersion(TABLE_FORMAT)
            // Indexes and filters grow with the data, so they are in the cache, in small parts.
            .setBlockCache(budget.join(this)).setCacheIndexAndFilterBlocks(true)
            .setIndexType(IndexType.kTwoLevelIndexSearch).setPartitionFilters(true)
            // Each read of a key asks the filters of all files in level 0.
            .setPinL0FilterAndIndexBlocksInCache(true).setMetadataBlockSize(2 * BLOCK_BYTES)
            .setFilterPolicy(own(new BloomFilter(FILTER_BITS))))
        .setCompressionType(CompressionType.LZ4_COMPRESSION)
        .setWriteBufferSize(sizes.memtable()).setMaxWriteBufferNumber(4)
        .setNumLevels(TableFile.LAST_LEVEL + 1)
        .setTargetFileSizeBase(sizes.file()).setMaxBytesForLevelBase(sizes.firstLevel())
        .setMaxCompactionBytes(sizes.compaction())
        .setRateLimiter(pace).setDelayedWriteRate(SLOWED_WRITE_RATE)
        .setMemtablePrefixBloomSizeRatio(budget.databases() <= LARGE_FILTERS ? 0.02 : 0.002)
        .setMemtableWholeKeyFiltering(true).setArenaBlockSize(ARENA_BYTES)
        .setLevel0FileNumCompactionTrigger(FileSizes.FILES_IN_LEVEL_0)
        // Writes may slow down, but a stop would cost the leader.
        .setLevel0SlowdownWritesTrigger(40).setLevel0StopWritesTrigger(1_000)
        // Each snapshot copies the manifest, and large forces would delay the journal.
        .setMaxManifestFileSize(1L << 20).setBytesPerSync(1L << 20)
        .setAllowFAllocate(false).setAvoidFlushDuringShutdown(true)
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL).setMaxLogFileSize(1L << 20).setKeepLogFileNum(2)
        .setStatsDumpPeriodSec(0);
  }

  /** Throws the first error, if there was one. */
  void requireSound() {
    if (failure != null) {
      throw new UncheckedIOException(failure.getMessage(), failure);
    } else if (closed) {
      throw new IllegalStateException("the state in " + directory + " is closed");
    }
  }

  private <T> T call(Call<T> call) {
    requireSound();
    try {
      return call.run();
    } catch (RocksDBException e) {
      failure = new StorageException("the state in " + directory + " has failed (" + e.getMessage()
          + "): free some space or repair the disk, and start the node again", e);
      throw new UncheckedIOException(failure.getMessage(), failure);
    }
  }

  private void run(Action action) {
    call(() -> {
      action.run();
      return null;
    });
  }

  @Override
  public byte[] get(byte[] key) {
    return call(() -> rocks.get(key));
  }

  @Override
  public void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> more) {
    scanAt(null, from, to, more);
  }

  /** Any thread; {@code moment} is null for the present. */
  private void scanAt(Snapshot moment, byte[] from, byte[] to, BiPredicate<byte[], byte[]> more) {
    use.readLock().lock();
    try (Slice end = new Slice(to); ReadOptions reading = new ReadOptions();
        RocksIterator entries = call(() -> rocks.newIterator(
            reading.setIterateUpperBound(end).setSnapshot(moment).setFillCache(moment == null)))) {
      entries.seek(from);
      while (!closed && entries.isValid() && more.test(entries.key(), entries.value())) {
        entries.next();
      }
      run(entries::status);
    } finally {
      use.readLock().unlock();
    }
  }

  /** Writes changes in one batch, until at most so many bytes of them are left. */
  void take(Overlay changes, long leftBytes) {
    if (changes.bytes() <= leftBytes) {
      requireSound();
      return;
    }
    long before = changes.bytes();
    try (WriteBatch batch = new WriteBatch()) { // one that is reused keeps its largest size
      changes.drain(leftBytes, (key, value) ->
          run(value == null ? () -> batch.delete(key) : () -> batch.put(key, value)));
      run(() -> rocks.write(withoutLog, batch));
    }
    long taken = before - changes.bytes();
    active.updateAndGet(bytes -> Math.min(sizes.memtable(), bytes + taken));
    budget.wrote(taken);
  }

  /** Any thread. */
  long activeBytes() {
    return active.get();
  }

  /** The size of the memtables that wait for their flush. Any thread. */
  long flushingBytes() {
    return forBudget(() -> rocks.getLongProperty("rocksdb.cur-size-all-mem-tables")
        - rocks.getLongProperty("rocksdb.cur-size-active-mem-table"));
  }

  /** Any thread. */
  void flush(boolean wait) {
    active.set(0);
    forBudget(() -> {
      try (FlushOptions options = new FlushOptions()) {
        rocks.flush(options.setWaitForFlush(wait).setAllowWriteStall(true));
      }
      return 0L;
    });
  }

  /** For the thread of another database, which a failure of this one must not stop. */
  private long forBudget(Call<Long> call) {
    try {
      return whileOpen(call).orElse(0L);
    } catch (IOException e) {
      return 0; // RocksDB keeps the error, and refuses the next write with it
    }
  }

  /** Any thread. Empty if the database is closed before or meanwhile. */
  private <T> Optional<T> whileOpen(Call<T> call) throws IOException {
    if (closed) { // without waiting for the end of a compaction
      return Optional.empty();
    }
    use.readLock().lock();
    try {
      return opened && !closed ? Optional.ofNullable(call.run()) : Optional.empty();
    } catch (RocksDBException e) {
      if (closed) {
        return Optional.empty();
      }
      throw new IOException("RocksDB has failed in " + directory + ": " + e.getMessage(), e);
    } finally {
      use.readLock().unlock();
    }
  }

  FileSizes sizes() {
    return sizes;
  }

  /** Then compactions must keep deleted keys. Any thread. */
  boolean hasViews() {
    return views.get() > 0;
  }

  /** Any thread. */
  List<TableFile> files() throws IOException {
    return whileOpen(rocks::getLiveFilesMetaData).orElse(List.of()).stream()
        .map(file -> new TableFile(file.fileName(), file.level(), file.largestSeqno(),
            file.smallestKey(), file.largestKey(), file.size(),
            new TableFile.Counts(file.numEntries(), file.numDeletions())))
        .toList();
  }

  /** What the memtable has. Any thread. */
  TableFile.Counts inMemory() throws IOException {
    return whileOpen(() -> new TableFile.Counts(
        rocks.getLongProperty("rocksdb.num-entries-active-mem-table"),
        rocks.getLongProperty("rocksdb.num-deletes-active-mem-table")))
        .orElse(new TableFile.Counts(0, 0));
  }

  /** Blocks until the files with these keys are merged in the last level. */
  void compact(byte[] first, byte[] last) throws IOException {
    whileOpen(() -> {
      rocks.compactRange(null, first, last, toLastLevel);
      return null;
    });
  }

  /** Any thread. */
  boolean isCompacting() throws IOException {
    return whileOpen(() -> rocks.getLongProperty("rocksdb.num-running-compactions")).orElse(0L) > 0;
  }

  /** Blocks. RocksDB adds the files that the order of the writes requires. */
  void compact(Backlog.Piece piece) throws IOException {
    whileOpen(() -> {
      try (CompactionOptions options = new CompactionOptions()) {
        return rocks.compactFiles(options.setOutputFileSizeLimit(sizes.file())
            .setCompression(CompressionType.LZ4_COMPRESSION),
            piece.inputs().stream().map(TableFile::name).toList(), piece.level(), 0, null);
      } catch (RocksDBException e) {
        if (e.getStatus() != null && (e.getStatus().getCode() == Status.Code.Aborted
            || e.getStatus().getCode() == Status.Code.InvalidArgument)) {
          return null; // the files have changed since they were listed
        }
        throw e;
      }
    });
  }

  /** The level into which level 0 is compacted. Any thread. */
  int baseLevel() throws IOException {
    return whileOpen(() -> (int) rocks.getLongProperty("rocksdb.base-level"))
        .orElse(TableFile.LAST_LEVEL);
  }

  /** Switches the automatic compactions on or off, and slows them down to fit that room. */
  void compactByItself(boolean on, long roomBytes) throws IOException {
    if (on != compactsByItself) {
      whileOpen(() -> {
        rocks.setOptions(rocks.getDefaultColumnFamily(),
            MutableColumnFamilyOptions.builder().setDisableAutoCompactions(!on).build());
        return null;
      });
      compactsByItself = on;
    }
    // One that runs goes on after they are switched off. The sweeper's own steps know their room.
    long share = on || isCompacting() ? roomBytes / budget.compactions() : Long.MAX_VALUE;
    whileOpen(() -> {
      pace.setBytesPerSecond(sizes.compactionRate(share));
      return null;
    });
  }

  void deleteRange(byte[] from, byte[] to) {
    run(() -> rocks.deleteRange(withoutLog, from, to));
    if (!hasViews()) { // this does not wait for a compaction, nor for those who read
      run(() ->
          rocks.deleteFilesInRanges(rocks.getDefaultColumnFamily(), List.of(from, to), false));
    }
  }

  /**
   * Writes, flushes, and links the files into an empty directory. Not beside another write. Without
   * hard links the result copies them, which may run beside writes.
   */
  DiskStateMachine.Remainder checkpoint(Overlay changes, Path target) throws IOException {
    take(changes.over(this), 0);
    active.set(0);
    if (HardLinks.whyMissing(target).isPresent()) {
      return CopiedCheckpoint.begin(rocks, directory, target);
    }
    Files.delete(target); // RocksDB wants to create it
    try (Checkpoint checkpoint = Checkpoint.create(rocks)) {
      checkpoint.createCheckpoint(target.toString());
      // The write-ahead log is empty, and the options come from the code.
      try (DirectoryStream<Path> unused = Files.newDirectoryStream(target, "{OPTIONS-*,*.log}")) {
        for (Path file : unused) {
          Files.delete(file);
        }
      }
      return DiskStateMachine.Remainder.NONE;
    } catch (RocksDBException e) {
      throw new IOException("RocksDB cannot write " + target + ": " + e.getMessage(), e);
    }
  }

  /** The present content with the changes that it lacks. */
  RocksStore.View view(UnaryOperator<SortedBytes> changes) {
    Snapshot moment = call(rocks::getSnapshot);
    views.incrementAndGet();
    return new RocksStore.View(changes.apply(new SortedBytes() {
      @Override
      public byte[] get(byte[] key) {
        use.readLock().lock();
        try (ReadOptions reading = new ReadOptions()) {
          return call(() -> rocks.get(reading.setSnapshot(moment).setFillCache(false), key));
        } finally {
          use.readLock().unlock();
        }
      }

      @Override
      public void scan(byte[] from, byte[] to, BiPredicate<byte[], byte[]> more) {
        scanAt(moment, from, to, more);
      }
    }), () -> {
      views.decrementAndGet();
      if (!closed) {
        rocks.releaseSnapshot(moment);
      }
    });
  }

  void close() {
    boolean wasOpen = opened && !closed;
    closed = true;
    if (wasOpen) {
      toLastLevel.setCanceled(true);
    }
    use.writeLock().lock();
    try {
      natives.forEach(AbstractNativeReference::close);
      budget.leave(this);
    } finally {
      use.writeLock().unlock();
    }
  }

  /** See {@link NativeLibrary#load}. */
  static void loadLibrary(Path data) throws IOException {
    if (RocksDB.rocksdbVersion() == null) {
      NativeLibrary.load(
          NativeLibraryLoader.getInstance()::loadLibrary, RocksDB::loadLibrary, data);
    }
  }
}
