package io.synod.storage.rocksdb;

import io.synod.files.Disk;
import io.synod.files.OsDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Notices that files of an open database are gone, and writes a new database with its content. */
final class DatabaseFiles {
  private static final String UNFINISHED = ".part";
  private static final String FINISHED = ".new";

  private final Path directory;

  /** The write-ahead log at the last look. RocksDB deletes it only after it has begun another. */
  private long logNumber;
  private Object logKey;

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
      List<String> missing =
          tables(rocks).filter(table -> Files.notExists(Path.of(table))).toList();
      // A compaction may have replaced them in between.
      return Files.isRegularFile(directory.resolve(manifest)) && hasLog()
          && (missing.isEmpty() || tables(rocks).noneMatch(missing::contains));
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  private static Stream<String> tables(RocksDB rocks) {
    return rocks.getLiveFilesMetaData().stream().map(file -> file.path() + file.fileName());
  }

  /** Remembers the newest log, unless the one that it knows is lost. */
  boolean hasLog() throws IOException {
    long newest = Disk.list(directory).stream().map(path -> path.getFileName().toString())
        .filter(name -> name.matches("[0-9]{1,18}[.]log"))
        .mapToLong(name -> Long.parseLong(name.replace(".log", ""))).max().orElse(0);
    Path log = directory.resolve(String.format(Locale.ROOT, "%06d.log", newest));
    Object key = Files.readAttributes(log, BasicFileAttributes.class).fileKey();
    if (newest > logNumber) {
      logNumber = newest;
      logKey = key;
    }
    return newest == logNumber && Objects.equals(key, logKey);
  }

  /** RocksDB keeps its tables open, so it can still read them. No write may follow the copy. */
  void copy(RocksDB rocks, Options options) throws IOException, RocksDBException {
    Disk disk = new OsDisk();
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
