package io.synod.storage.rocksdb;

import io.synod.files.Disk;
import io.synod.files.OsDisk;
import io.synod.files.StoreGuard;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.rocksdb.FlushOptions;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Notices that files of an open database are gone, and writes a new database with its content. */
final class DatabaseFiles {
  private static final String UNFINISHED = ".part";
  private static final String FINISHED = ".new";
  private static final int HEAD_BYTES = 16;

  private final Path directory;

  /** The write-ahead log at the last look. RocksDB deletes it only after it has begun another. */
  private long logNumber;
  private Object logKey;
  /** Its size and first bytes. A write at the old offset would hide that it was emptied. */
  private long logBytes;
  private byte[] logHead = {};
  /** Why a copy has failed. Each further try would hold up the writes in vain. */
  private Optional<RocksDBException> unreadable = Optional.empty();

  DatabaseFiles(Path directory) {
    this.directory = directory;
  }

  /** The entries that a database with this name may have in the directory of its store. */
  static List<String> names(String name) {
    return List.of(name, name + UNFINISHED, name + FINISHED);
  }

  private Path beside(String suffix) {
    return directory.resolveSibling(directory.getFileName() + suffix);
  }

  /** Not beside a write, which may begin another log. */
  boolean areInPlace(RocksDB rocks) throws IOException {
    try {
      String manifest = Files.readString(directory.resolve("CURRENT")).strip();
      List<String> missing = rocks.getLiveFilesMetaData().stream()
          .filter(table -> new File(pathOf(table)).length() < table.size())
          .map(DatabaseFiles::pathOf).toList();
      // A compaction may have replaced them in between.
      return Files.isRegularFile(directory.resolve(manifest)) && hasLog()
          && (missing.isEmpty() || rocks.getLiveFilesMetaData().stream()
              .map(DatabaseFiles::pathOf).noneMatch(missing::contains));
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  private static String pathOf(LiveFileMetaData table) {
    return table.path() + table.fileName();
  }

  /** Remembers the newest log, unless the one that it knows is lost. */
  boolean hasLog() throws IOException {
    long newest = Disk.list(directory).stream().map(path -> path.getFileName().toString())
        .filter(name -> name.matches("[0-9]{1,18}[.]log"))
        .mapToLong(name -> Long.parseLong(name.replace(".log", ""))).max().orElse(0);
    Path log = directory.resolve(String.format(Locale.ROOT, "%06d.log", newest));
    BasicFileAttributes now = Files.readAttributes(log, BasicFileAttributes.class);
    byte[] head;
    try (InputStream in = Files.newInputStream(log)) {
      head = in.readNBytes(HEAD_BYTES);
    }
    boolean isSound = newest > logNumber || newest == logNumber
        && Objects.equals(now.fileKey(), logKey) && now.size() >= logBytes
        && Arrays.equals(logHead, Arrays.copyOf(head, logHead.length));
    if (isSound) {
      logNumber = newest;
      logKey = now.fileKey();
      logBytes = now.size();
      logHead = head;
    }
    return isSound;
  }

  /** RocksDB keeps its tables open, so it can still read them. No write may follow the copy. */
  void copy(RocksDB rocks, Options options) throws IOException, RocksDBException {
    if (unreadable.isPresent()) {
      throw unreadable.get();
    }
    Disk disk = new OsDisk();
    StoreGuard.requireSpace(disk, directory.getParent(),
        logBytes + rocks.getLiveFilesMetaData().stream().mapToLong(LiveFileMetaData::size).sum());
    Path target = disk.emptied(beside(UNFINISHED));
    try (RocksDB copy = RocksDB.open(options.setCreateIfMissing(true), target.toString());
        RocksIterator entries = rocks.newIterator();
        FlushOptions flush = new FlushOptions().setWaitForFlush(true)) {
      for (entries.seekToFirst(); entries.isValid(); entries.next()) {
        copy.put(entries.key(), entries.value());
      }
      entries.status();
      copy.flush(flush);
    } catch (RocksDBException e) {
      unreadable = Optional.of(e);
      disk.deleteTree(target);
      throw e;
    }
  }

  /** Puts the copy in the place of the database, which is closed. */
  void replace() throws IOException {
    new OsDisk().moveDurably(beside(UNFINISHED), beside(FINISHED));
    logNumber = 0;
    finishReplacing();
  }

  /** Also for a start, because a crash may have interrupted it. */
  void finishReplacing() throws IOException {
    Disk disk = new OsDisk();
    disk.deleteTree(beside(UNFINISHED));
    if (Files.exists(beside(FINISHED))) {
      disk.deleteTree(directory);
      disk.moveDurably(beside(FINISHED), directory);
    }
  }
}
