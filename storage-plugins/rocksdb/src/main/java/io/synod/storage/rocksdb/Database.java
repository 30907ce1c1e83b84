package io.synod.storage.rocksdb;

import io.synod.api.model.Release;
import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.NativeLibrary;
import io.synod.files.OsDisk;
import io.synod.files.RocksManifest;
import io.synod.storage.file.FileErrorMessages;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.CompressionType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Status;
import org.rocksdb.WALRecoveryMode;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** The database of a journal: its format, the identity of its store, and records by position. */
final class Database {
  /** The key of the version, 4 bytes. A database without it has version 1. */
  static final byte[] FORMAT = {0, 1};

  private static final int VERSION = 1;
  /** The default of a later RocksDB could be one that the previous release cannot read. */
  private static final int TABLE_FORMAT = 7;
  private static final byte[] IDENTITY = {0};

  private final Path directory;
  private final Options options;
  private final DatabaseFiles files;

  /** Readers share it. Writers hold the monitor instead, and {@link #mend} needs both. */
  private final ReadWriteLock reads = new ReentrantReadWriteLock();
  private volatile RocksDB rocks;
  private final WriteOptions unforced = new WriteOptions();
  private final WriteOptions forced = new WriteOptions().setSync(true);

  private Database(Path directory, Options options, RocksDB rocks) {
    this.directory = directory;
    this.options = options;
    this.rocks = rocks;
    this.files = new DatabaseFiles(directory);
  }

  /**
   * Opens or creates the database. First reads an existing one without changing it, so that a
   * damaged database can be inspected as it was found.
   *
   * @param durable the position up to which the journal must reach
   */
  static Database open(Path directory, StoreIdentity identity, long durable, long memtable)
      throws StorageException {
    load(directory);
    try {
      new DatabaseFiles(directory).finishReplacing();
    } catch (IOException e) {
      throw FileErrorMessages.unwritable(directory, e);
    }
    boolean there = refuseMissing(directory, durable);
    Options options = options(memtable);
    try {
      if (there) {
        check(directory, options, identity, durable);
      }
      RocksDB rocks = RocksDB.open(options.setCreateIfMissing(!there), directory.toString());
      Database database = new Database(directory, options, rocks);
      database.claim(identity);
      return database;
    } catch (RocksDBException e) {
      options.close();
      throw refused(directory, e);
    } catch (StorageException | RuntimeException | Error e) {
      options.close();
      throw e;
    }
  }

  /** Visits all records without changing the database. No process may have it open. */
  static void read(
      Path directory, StoreIdentity identity, long durable, Journal.Visitor visitor)
      throws StorageException {
    load(directory);
    refuseMissing(directory, durable);
    try (Options options = options(1 << 20)) {
      check(directory, options, identity, durable);
      try (RocksDB rocks = RocksDB.openReadOnly(options, directory.toString())) {
        replay(directory, rocks, visitor, new TreeSet<>());
      }
    } catch (RocksDBException e) {
      throw refused(directory, e);
    }
  }

  private static boolean refuseMissing(Path directory, long durable) throws StorageException {
    boolean there = Files.exists(directory.resolve("CURRENT"));
    if (!there && durable > 0) {
      throw FileErrorMessages.missing(directory, "it holds the journal up to record " + durable);
    }
    return there;
  }

  private static void load(Path data) throws StorageException {
    try {
      if (RocksDB.rocksdbVersion() == null) {
        NativeLibrary.load(
            NativeLibraryLoader.getInstance()::loadLibrary, RocksDB::loadLibrary, data);
      }
    } catch (NativeLibrary.NotLoadedException e) {
      throw new StorageException(e.getMessage(), e);
    }
  }

  private static Options options(long memtable) {
    return new Options()
        .setParanoidChecks(true)
        .setWalRecoveryMode(WALRecoveryMode.PointInTimeRecovery)
        .setCompressionType(CompressionType.NO_COMPRESSION)
        .setTableFormatConfig(new BlockBasedTableConfig().setFormatVersion(TABLE_FORMAT))
        .setWriteBufferSize(memtable)
        .setKeepLogFileNum(2)
        .setInfoLogLevel(InfoLogLevel.WARN_LEVEL);
  }

  private static void check(
      Path directory, Options options, StoreIdentity identity, long durable)
      throws StorageException, RocksDBException {
    refuseDamagedManifest(directory);
    try (RocksDB rocks = RocksDB.openReadOnly(options, directory.toString())) {
      refuseOtherFormat(directory, rocks.get(FORMAT));
      byte[] found = rocks.get(IDENTITY);
      if (found != null && !Arrays.equals(found, bytes(identity))) {
        throw new StorageException(directory + " belongs to "
            + new String(found, StandardCharsets.UTF_8) + ", but this store is of " + identity
            + ": put the database back where it came from");
      }
      long last = last(rocks);
      if (last < durable || found == null && last > 0) {
        throw FileErrorMessages.of(directory, "its log ends with record " + last
            + ", although all up to"
            + " record " + durable + " was durable", null);
      }
    }
  }

  /** RocksDB would forget the later table files, and delete them. */
  private static void refuseDamagedManifest(Path directory) throws StorageException {
    Optional<RocksManifest.Damage> damage;
    try {
      damage = RocksManifest.damageIn(directory);
    } catch (IOException e) {
      throw FileErrorMessages.unreadable(directory, e);
    }
    if (damage.isPresent()) {
      throw FileErrorMessages.of(directory, damage.get().toString(), null);
    }
  }

  private static void refuseOtherFormat(Path directory, byte[] format) throws StorageException {
    if (format != null && format.length < Integer.BYTES) {
      throw FileErrorMessages.of(directory, "it does not say which format it has", null);
    }
    int version = format == null ? 1 : ByteBuffer.wrap(format).getInt();
    if (version != VERSION) {
      throw new StorageException(Release.current().cannotRead(directory, version, VERSION));
    }
  }

  private static long last(RocksDB rocks) throws RocksDBException {
    try (RocksIterator all = rocks.newIterator()) {
      all.seekToLast();
      all.status();
      return all.isValid() && all.key()[0] == EntryEncoder.RECORD_TAG ? position(all.key()) : 0;
    }
  }

  private static long position(byte[] key) {
    return ByteBuffer.wrap(key).getLong(1);
  }

  /** Stored, so it must not follow a change of {@code StoreIdentity.toString}. */
  private static byte[] bytes(StoreIdentity identity) {
    return ("StoreIdentity[cluster=" + identity.cluster() + ", node=" + identity.node().name()
        + ", incarnation=" + identity.incarnation() + "]").getBytes(StandardCharsets.UTF_8);
  }

  private void claim(StoreIdentity identity) throws StorageException {
    try {
      if (rocks.get(FORMAT) == null) {
        rocks.put(forced, FORMAT, ByteBuffer.allocate(Integer.BYTES).putInt(VERSION).array());
      }
      if (rocks.get(IDENTITY) == null) {
        rocks.put(forced, IDENTITY, bytes(identity));
      }
      // RocksDB forces the names in its directory, but not the name of that directory.
      new OsDisk().forceDirectory(directory.getParent());
      files.hasLog();
    } catch (RocksDBException | IOException e) {
      close();
      throw FileErrorMessages.unwritable(directory, new IOException(e.getMessage(), e));
    }
  }

  private static StorageException refused(Path directory, RocksDBException e) {
    Status status = e.getStatus();
    if (status != null && status.getCode() == Status.Code.Corruption) {
      return FileErrorMessages.of(directory, e.getMessage(), e);
    }
    return FileErrorMessages.unreadable(directory, new IOException(e.getMessage(), e));
  }

  Path directory() {
    return directory;
  }

  /** Visits all records in order; returns the position of the last one, 0 if there is none. */
  long replay(Journal.Visitor visitor, TreeSet<Long> checkpoints) throws StorageException {
    return replay(directory, rocks, visitor, checkpoints);
  }

  private static long replay(
      Path directory, RocksDB rocks, Journal.Visitor visitor, TreeSet<Long> checkpoints)
      throws StorageException {
    long last = 0;
    try (ReadOptions reading = new ReadOptions().setFillCache(false);
        RocksIterator records = rocks.newIterator(reading)) {
      for (records.seek(EntryEncoder.key(0)); records.isValid(); records.next()) {
        long position = position(records.key());
        byte[] value = records.value();
        boolean checkpoint = value[0] == EntryEncoder.CHECKPOINT;
        if (position != last + 1 && (last != 0 || !checkpoint)) {
          throw FileErrorMessages.of(
              directory, "record " + (last + 1) + " is missing before " + position, null);
        }
        visitor.record(position, ByteBuffer.wrap(value, 1, value.length - 1).slice());
        if (checkpoint) {
          checkpoints.add(position);
        }
        last = position;
      }
      records.status();
    } catch (RocksDBException e) {
      throw refused(directory, e);
    }
    return last;
  }

  /** Visits the records from {@code first} to {@code last}. Any thread. */
  void read(long first, long last, Journal.Visitor visitor) throws StorageException {
    reads.readLock().lock();
    try (ReadOptions reading = new ReadOptions().setFillCache(false);
        RocksIterator records = usable().newIterator(reading)) {
      records.seek(EntryEncoder.key(first));
      for (long position = first; position <= last; position++) {
        if (!records.isValid() || position(records.key()) != position) {
          records.status();
          throw FileErrorMessages.of(directory, "record " + position + " is missing", null);
        }
        byte[] value = records.value();
        visitor.record(position, ByteBuffer.wrap(value, 1, value.length - 1).slice());
        records.next();
      }
    } catch (RocksDBException e) {
      throw refused(directory, e);
    } finally {
      reads.readLock().unlock();
    }
  }

  /** Writes to the database's log without forcing it. */
  synchronized void write(WriteBatch records) throws IOException {
    try {
      usable().write(unforced, records);
    } catch (RocksDBException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Forces the database's log. */
  synchronized void sync() throws IOException {
    try {
      usable().syncWal();
    } catch (RocksDBException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Deletes all records before that one, and immediately deletes the files that hold nothing else.
   */
  synchronized void dropBefore(long position) throws IOException {
    byte[] from = EntryEncoder.key(0);
    byte[] to = EntryEncoder.key(position);
    try {
      usable().deleteRange(forced, from, to);
      rocks.deleteFilesInRanges(
          rocks.getDefaultColumnFamily(), List.of(from, to), false);
    } catch (RocksDBException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** See {@link StoreGuard.Part}. Any thread. */
  synchronized boolean mend() throws IOException {
    // It waits for no reader, because that one may wait for a write. The guard comes again.
    if (!rocks.isOwningHandle() || files.areInPlace(rocks) || !reads.writeLock().tryLock()) {
      return false;
    }
    try {
      files.copy(rocks, options);
      rocks.close();
      files.replace();
      rocks = RocksDB.open(options.setCreateIfMissing(false), directory.toString());
      return files.hasLog();
    } catch (RocksDBException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      reads.writeLock().unlock();
    }
  }

  /** Native code would crash the process. */
  private RocksDB usable() throws RocksDBException {
    if (!rocks.isOwningHandle()) {
      throw new RocksDBException("the database is closed");
    }
    return rocks;
  }

  synchronized void close() {
    rocks.close();
    unforced.close();
    forced.close();
    options.close();
  }
}
