package io.synod.files;

import io.synod.api.effect.AppliedValue;
import io.synod.api.effect.EventLog;
import io.synod.api.model.InstanceId;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * The applied log in files, without a gap. Each snapshot forces them. A start keeps the values up
 * to the snapshot, and the replay writes the later values again. One thread at a time.
 */
public final class LogFiles {
  /** The directory of the log files, within that of their store. */
  public static final String NAME = "synod-log";

  private static final long FILE_BYTES = 16L << 20;
  private static final long SMALL_FILE_BYTES = 1L << 20;
  private static final String ELSEWHERE = "; consumers get these commands from other replicas";

  private final Disk disk;
  private final Path directory;
  private final LongSupplier keepBytes;
  private final BooleanSupplier diskIsShort;
  private final EventLog log;
  /** By their first instances. */
  private final TreeMap<Long, LogFile> files = new TreeMap<>();
  private long last;
  /** Later values are in no snapshot, so deleting them would only make the next one due. */
  private long forced;
  private long bytes;

  /** Opens or creates the log of the store in that directory, whose newest snapshot is given. */
  public LogFiles(Disk disk, Path store, InstanceId snapshot, LongSupplier keepBytes,
      BooleanSupplier diskIsShort, EventLog log) throws IOException {
    this.disk = disk;
    this.directory = disk.created(store.resolve(NAME));
    this.keepBytes = keepBytes;
    this.diskIsShort = diskIsShort;
    this.log = log;
    this.last = snapshot.number();
    this.forced = last;
    List<Path> found = new ArrayList<>(Disk.list(directory));
    Collections.reverse(found);
    boolean unbroken = true;
    for (Path path : found) {
      Optional<LogFile> file = LogFile.found(path).filter(named -> named.first() <= last);
      if (file.isPresent() && unbroken) {
        unbroken = prepend(file.get());
      }
      if (file.isEmpty() || !unbroken) {
        disk.deleteTree(path);
      }
    }
  }

  /** Takes the next older file at the start, or says why the log does not reach further back. */
  private boolean prepend(LogFile file) throws IOException {
    if (files.isEmpty() && file.last() > last) {
      OptionalLong end;
      try {
        end = file.endOf(last);
      } catch (IOException e) {
        reportDamage(file, e);
        return false;
      }
      if (end.isPresent()) {
        file.cut(last, end.getAsLong(), disk);
      }
    }
    if (file.last() == first() - 1) {
      add(file);
      return true;
    } else if (files.isEmpty()) {
      log.info("the log files end before the snapshot as of instance " + last + ", as after a copy"
          + " from a peer. The node deletes them" + ELSEWHERE);
    } else {
      log.warn("the log file with instance " + (first() - 1) + " is missing in " + directory
          + ". The node deletes the older ones" + ELSEWHERE);
    }
    return false;
  }

  private void reportDamage(LogFile file, IOException cause) throws IOException {
    if (cause.getClass() == FileSystemException.class || cause instanceof AccessDeniedException) {
      throw cause; // it could not be opened, which says nothing about its content
    }
    log.warn("the log file " + damage(file.path(), cause) + ". The node deletes it and the older"
        + " ones" + ELSEWHERE + ". Check the disk");
  }

  private static String damage(Path file, IOException cause) {
    return file + " is damaged ("
        + (cause instanceof EOFException ? "it ends too early" : cause.getMessage()) + ")";
  }

  /**
   * Reads all that was forced in a store with that snapshot, and says what is wrong with each
   * damaged file. Changes nothing; the node may be running.
   */
  public static Map<Path, String> check(Path store, InstanceId snapshot) throws IOException {
    Map<Path, String> damaged = new TreeMap<>();
    Path directory = store.resolve(NAME);
    for (Path path : Files.isDirectory(directory) ? Disk.list(directory) : List.<Path>of()) {
      try {
        Optional<LogFile> file =
            LogFile.found(path).filter(named -> named.first() <= snapshot.number());
        if (file.isPresent()) {
          file.get().endOf(Math.min(file.get().last(), snapshot.number()));
        }
      } catch (NoSuchFileException e) {
        // the node has renamed or deleted it
      } catch (IOException e) {
        damaged.put(path, damage(path, e) + ". It is only a log file, and the state is not"
            + " affected: stop the node, delete this file, and start the node again");
      }
    }
    return damaged;
  }

  long first() {
    return files.isEmpty() ? last + 1 : files.firstKey();
  }

  long last() {
    return last;
  }

  private void add(LogFile file) {
    files.put(file.first(), file);
    bytes += file.size();
  }

  /** Adds consecutive values. After a gap, the older ones are deleted. */
  void append(List<AppliedValue> values) throws IOException {
    try {
      write(values);
    } catch (NoSuchFileException e) {
      beginAgain(e);
      write(values);
    }
  }

  /** A deleted file only shortens the log, like a damaged one. */
  private void beginAgain(NoSuchFileException missing) throws IOException {
    Optional<StoreGuard> guard = StoreGuard.of(directory);
    if (guard.isPresent()) {
      guard.get().claim();
    }
    log.warn("the log file " + missing.getFile() + " was deleted while in use. The node begins its"
        + " log files again" + ELSEWHERE);
    deleteWhile(file -> true);
    bytes = 0;
    disk.created(directory);
  }

  private void write(List<AppliedValue> values) throws IOException {
    long from = values.get(0).instance().number();
    if (from != last + 1) {
      deleteWhile(file -> true);
    }
    if (open().isEmpty()) {
      add(LogFile.create(directory, from));
    }
    LogFile file = open().orElseThrow();
    bytes -= file.size();
    file.append(values);
    bytes += file.size();
    last = file.last();
    if (file.size() >= fileBytes()) {
      file.seal(disk);
    }
  }

  /** Whole files are deleted. Small logs get few, because a host may have thousands of them. */
  private long fileBytes() {
    long keep = keepBytes.getAsLong();
    return Math.min(FILE_BYTES, Math.max(keep / 8, Math.min(SMALL_FILE_BYTES, keep / 3)));
  }

  private Optional<LogFile> open() {
    return Optional.ofNullable(files.lastEntry()).map(Map.Entry::getValue).filter(LogFile::isOpen);
  }

  /** Makes all values durable. */
  void force() throws IOException {
    forced = last;
    if (open().isPresent()) {
      try {
        disk.force(open().get().path());
        disk.forceDirectory(directory);
      } catch (NoSuchFileException e) {
        beginAgain(e);
      }
    }
  }

  /** Deletes the oldest files. The journal and the state have the first claim on the disk. */
  void trim(InstanceId needless) throws IOException {
    deleteWhile(file -> file.last() <= forced && diskIsShort.getAsBoolean()
        || !file.isOpen() && bytes > keepBytes.getAsLong() && file.last() <= needless.number());
  }

  private void deleteWhile(Predicate<LogFile> oldest) throws IOException {
    while (!files.isEmpty() && oldest.test(files.firstEntry().getValue())) {
      LogFile file = files.pollFirstEntry().getValue();
      bytes -= file.size();
      disk.deleteTree(file.path());
    }
  }

  /** Empty if the value is gone. A damaged file only shortens the log: the node needs none. */
  List<AppliedValue> read(long from, int maxBytes) throws IOException {
    if (from < first() || from > last) {
      return List.of();
    }
    LogFile file = files.floorEntry(from).getValue();
    try {
      return file.read(from, maxBytes);
    } catch (IOException e) {
      reportDamage(file, e);
      deleteWhile(older -> older.first() <= file.first());
      return List.of();
    }
  }
}
