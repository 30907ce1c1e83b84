package io.synod.files;

import io.synod.api.effect.AppliedValue;
import io.synod.api.model.Release;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One log file. Its name has its first instance, and also its last one once it is full. */
final class LogFile {
  private static final Pattern NAME =
      Pattern.compile("0([0-9a-f]{15})-(?:0([0-9a-f]{15})|open)\\.log");
  private static final String OPEN = "%016x-open.log";
  private static final int STRIDE = 256 << 10;
  private static final int BUFFER = 16 << 10;

  private final long first;
  /** The offsets of some instances, as far as the file was written or read in this run. */
  private final TreeMap<Long, Long> offsets = new TreeMap<>();
  private Path path;
  private long last;
  private long size;

  private LogFile(Path path, long first, long last, long size) {
    this.path = path;
    this.first = first;
    this.last = last;
    this.size = size;
    offsets.put(first, (long) Integer.BYTES);
  }

  static LogFile create(Path directory, long first) throws IOException {
    Path path = Files.write(directory.resolve(String.format(OPEN, first)),
        ByteBuffer.allocate(Integer.BYTES).putInt(LogRecords.VERSION).array());
    return new LogFile(path, first, first - 1, Integer.BYTES);
  }

  /** Empty for other names. The last instance of an open file is not known yet. */
  static Optional<LogFile> found(Path path) throws IOException {
    Matcher name = NAME.matcher(path.getFileName().toString());
    if (!name.matches()) {
      return Optional.empty();
    }
    long last = name.group(2) == null ? Long.MAX_VALUE : Long.parseLong(name.group(2), 16);
    long first = Long.parseLong(name.group(1), 16);
    return Optional.of(new LogFile(path, first, last, Files.size(path)));
  }

  /**
   * Checks the records up to that instance, and returns where they end. Empty if the file is open
   * and ends before, as after the snapshot of a peer.
   */
  OptionalLong endOf(long instance) throws IOException {
    long end = Integer.BYTES;
    try (DataInputStream in = open()) {
      requireVersion(in);
      for (long i = first; i <= instance; i++) {
        if (end == size && isOpen()) {
          return OptionalLong.empty();
        }
        passed(i, end);
        end += LogRecords.FRAME + LogRecords.next(in, size - end).length;
      }
    }
    return OptionalLong.of(end);
  }

  /** Cuts off what follows that instance, which ends at this offset. */
  void cut(long instance, long end, Disk disk) throws IOException {
    moveTo(String.format(OPEN, first), disk);
    try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE)) {
      file.truncate(end);
    }
    last = instance;
    size = end;
  }

  private DataInputStream open() throws IOException {
    return new DataInputStream(new BufferedInputStream(Files.newInputStream(path), BUFFER));
  }

  private static void requireVersion(DataInputStream in) throws IOException {
    int version = in.readInt();
    if (version != LogRecords.VERSION) {
      throw new IOException(Release.current().cannotRead("it", version, LogRecords.VERSION));
    }
  }

  Path path() {
    return path;
  }

  long first() {
    return first;
  }

  long last() {
    return last;
  }

  long size() {
    return size;
  }

  boolean isOpen() {
    return path.toString().endsWith("open.log");
  }

  void append(List<AppliedValue> values) throws IOException {
    try (OutputStream out =
        new BufferedOutputStream(Files.newOutputStream(path, StandardOpenOption.APPEND), BUFFER)) {
      for (AppliedValue applied : values) {
        byte[] record = LogRecords.encode(applied);
        out.write(record);
        passed(++last, size);
        size += record.length;
      }
    }
  }

  private void passed(long instance, long offset) {
    if (offset - offsets.lastEntry().getValue() >= STRIDE) {
      offsets.put(instance, offset);
    }
  }

  void seal(Disk disk) throws IOException {
    disk.force(path);
    moveTo(String.format("%016x-%016x.log", first, last), disk);
  }

  private void moveTo(String name, Disk disk) throws IOException {
    disk.moveDurably(path, path.resolveSibling(name));
    path = path.resolveSibling(name);
  }

  /** At least one value, and more while all together have at most {@code maxBytes}. */
  List<AppliedValue> read(long from, int maxBytes) throws IOException {
    List<AppliedValue> found = new ArrayList<>();
    try (DataInputStream in = open()) {
      requireVersion(in);
      long offset = offsets.floorEntry(from).getValue();
      in.skipNBytes(offset - Integer.BYTES);
      long room = maxBytes;
      for (long instance = offsets.floorKey(from); instance <= last && room >= 0; instance++) {
        passed(instance, offset);
        byte[] record = LogRecords.next(in, size - offset);
        offset += LogRecords.FRAME + record.length;
        room -= instance < from ? 0 : record.length;
        if (instance == from || instance > from && room >= 0) {
          found.add(decode(record, instance));
        }
      }
    }
    return found;
  }

  private static AppliedValue decode(byte[] record, long instance) throws IOException {
    AppliedValue applied = LogRecords.decode(record);
    if (applied.instance().number() != instance) {
      throw new IOException("it has instance " + applied.instance() + " in place of " + instance);
    }
    return applied;
  }
}
