package io.synod.files;

import io.synod.api.effect.AppliedValue;
import io.synod.api.effect.EventLog;
import io.synod.api.model.InstanceId;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The applied log in files, without a gap. Each snapshot forces them. A start keeps the values up
 * to the snapshot, and the replay writes the later values again. One thread at a time.
 */
public final class LogFiles {
  /** The directory of the log files, within that of their store. */
  public static final String NAME = "synod-log";

  private static final long FILE_BYTES = 16L << 20;
  private static final int LEAST_FILES = 8;

  private final Volume volume;
  private final Path directory;
  private final long keepBytes;
  private final BooleanSupplier diskIsShort;
  private final EventLog log;
  /** By their first instances. */
  private final TreeMap<Long, LogFile> files = new TreeMap<>();
  private long last;
  /** Later values are in no snapshot, so deleting them would only make the next one due. */
  private long forced;
  private long bytes;

  /** Opens or creates the log of the store in that directory, whose newest snapshot is given. */
  public LogFiles(Volume volume, Path store, InstanceId snapshot, long keepBytes,
      BooleanSupplier diskIsShort, EventLog log) throws IOException {
    this.volume = volume;
    this.directory = volume.created(store.resolve(NAME));
    this.keepBytes = keepBytes;
    this.diskIsShort = diskIsShort;
    this.log = log;
    this.last = snapshot.number();
    this.forced = last;
    List<Path> found = new ArrayList<>(Volume.list(directory));
    Collections.reverse(found);
    for (Path path : found) {
      Optional<LogFile> file = LogFile.found(path);
      if (file.isPresent() && files.isEmpty()) {
        file.get().endAt(last, volume);
      }
      if (file.isPresent() && file.get().last() == first() - 1) {
        add(file.get());
      } else {
        volume.delete(path);
      }
    }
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
    if (file.size() >= Math.min(FILE_BYTES, keepBytes / LEAST_FILES)) {
      file.seal(volume);
    }
  }

  private Optional<LogFile> open() {
    return Optional.ofNullable(files.lastEntry()).map(Map.Entry::getValue).filter(LogFile::isOpen);
  }

  /** Makes all values durable. */
  void force() throws IOException {
    forced = last;
    if (open().isPresent()) {
      volume.force(open().get().path());
      volume.force(directory);
    }
  }

  /** Deletes the oldest files. The journal and the state have the first claim on the disk. */
  void trim(InstanceId needless) throws IOException {
    deleteWhile(file -> file.last() <= forced && diskIsShort.getAsBoolean()
        || !file.isOpen() && bytes > keepBytes && file.last() <= needless.number());
  }

  private void deleteWhile(Predicate<LogFile> oldest) throws IOException {
    while (!files.isEmpty() && oldest.test(files.firstEntry().getValue())) {
      LogFile file = files.pollFirstEntry().getValue();
      bytes -= file.size();
      volume.delete(file.path());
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
      if (e.getClass() == FileSystemException.class) {
        throw e; // it could not be opened, which says nothing about its content
      }
      log.warn("the log file " + file.path() + " is damaged (" + e + "). The node deletes it and"
          + " the older ones; consumers get these commands from other replicas. Check the disk");
      deleteWhile(older -> older.first() <= file.first());
      return List.of();
    }
  }
}
