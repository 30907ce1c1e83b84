package io.synod.storage.file;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.files.DiskFile;
import io.synod.security.SafeLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reads a journal at the start of a node: checks that it is intact up to the last position that was
 * reported durable, removes a torn tail, and makes the rest durable. The Javadoc of the package
 * explains how a torn tail is distinguished from damage. It changes no file of a journal that needs
 * no repair, because the node may still refuse to start.
 */
final class Recovery {
  private static final SafeLog LOG = SafeLog.of(Recovery.class);
  private static final int BLOCK = 1 << 20;

  private final Disk disk;
  private final StoreFiles files;
  private final StoreIdentity identity;
  private final DurableEndFile end;
  private final Journal.Visitor visitor;
  private final SegmentScanner scanner;
  private final TreeSet<Long> checkpoints = new TreeSet<>();
  /** The position of the next record. */
  private long expected;
  /**
   * The offset in the last segment of the first record that may not be durable; 0 if there is none.
   */
  private long unsureAt;
  private Optional<UnusedSpace> unused = Optional.empty();

  /** The part of the last segment behind {@code offset}, which has no record. */
  record UnusedSpace(Path segment, long offset) {}

  Recovery(
      Disk disk, StoreFiles files, StoreIdentity identity, DurableEndFile end,
      Journal.Visitor visitor) {
    this.disk = disk;
    this.files = files;
    this.identity = identity;
    this.end = end;
    this.visitor = visitor;
    this.scanner = new SegmentScanner(new Frames(identity));
  }

  /** Visits all records; returns the position of the last one. */
  long run() throws StorageException {
    DurableEndFile.Slot slot = end.current();
    TreeMap<Long, Path> segments = files.segments();
    finishDrop(segments, slot);
    refuseMissing(segments, slot);
    expected = slot.oldest();
    for (Map.Entry<Long, Path> segment : segments.entrySet()) {
      read(segment.getValue(), segment.getKey(), segments.higherKey(segment.getKey()));
    }
    try {
      if (end.durable() != expected - 1) {
        end.reached(expected - 1);
      }
      end.force();
    } catch (IOException e) {
      throw FileErrorMessages.unwritable(files.durableEnd(), e);
    }
    return expected - 1;
  }

  /** The positions of the checkpoints, which are the first records of their segments. */
  TreeSet<Long> checkpoints() {
    return checkpoints;
  }

  /** What must be cut off before another segment begins; empty if that is done. */
  Optional<UnusedSpace> unused() {
    return unused;
  }

  private void finishDrop(TreeMap<Long, Path> segments, DurableEndFile.Slot slot)
      throws StorageException {
    Map<Long, Path> dropped = segments.headMap(slot.oldest());
    for (Path path : dropped.values()) {
      try {
        disk.delete(path);
      } catch (IOException e) {
        throw FileErrorMessages.unwritable(path, e);
      }
    }
    dropped.clear();
  }

  private void refuseMissing(TreeMap<Long, Path> segments, DurableEndFile.Slot slot)
      throws StorageException {
    if (segments.isEmpty() && slot.newest() == 0) {
      return;
    }
    if (!segments.containsKey(slot.oldest())) {
      throw FileErrorMessages.missing(files.segment(slot.oldest()), "the journal starts with it");
    }
    if (segments.lastKey() < slot.newest()) {
      throw FileErrorMessages.missing(files.segment(slot.newest()), "the journal ends with it");
    }
  }

  /** Reads one segment; {@code next} is the first position of the next segment, if there is one. */
  private void read(Path path, long first, Long next) throws StorageException {
    if (first != expected) {
      throw FileErrorMessages.missing(files.segment(expected),
          path.getFileName() + " starts with record " + first + ", but record " + expected
              + " should come next");
    }
    try (DiskFile file = next == null ? disk.update(path) : disk.read(path)) {
      FileHeader header = FileHeader.read(file, path, FileHeader.SEGMENT, identity);
      if (header.number() != first) {
        throw FileErrorMessages.at(path, 0, "its header says that it starts with record "
            + header.number());
      }
      scanner.open(file, header.version(), first);
      readFrames(next == null ? Long.MAX_VALUE : next);
      if (header.checkpoint() && expected > first) {
        checkpoints.add(first);
      }
      if (next == null) {
        endHere(file, path);
      } else if (expected != next) {
        throw endsTooEarly(path, next);
      }
    } catch (StorageException e) {
      throw e;
    } catch (IOException e) {
      throw FileErrorMessages.unreadable(path, e);
    }
  }

  private void readFrames(long stop) throws IOException {
    long durable = end.current().durable();
    unsureAt = 0;
    while (expected < stop && scanner.next()) {
      // Marks are ignored here: they only say that earlier records were durable, and those have
      // just been read.
      if (scanner.kind() == Frames.RECORD) {
        if (scanner.position() != expected) {
          return;
        }
        unsureAt = unsureAt == 0 && expected > durable ? scanner.offset() : unsureAt;
        visitor.record(expected, scanner.payload());
        expected++;
      }
    }
  }

  private StorageException endsTooEarly(Path path, long next) throws IOException {
    if (scanner.untouched()) {
      return FileErrorMessages.missing(files.segment(expected), path + " ends at offset "
          + scanner.offset() + " before record " + expected + ", the next segment starts with "
          + next);
    }
    return FileErrorMessages.at(path, scanner.offset(), "record " + expected + " is not whole");
  }

  /** For the last segment: decides whether the first bad frame is damage or a torn tail. */
  private void endHere(DiskFile file, Path path) throws IOException {
    long offset = scanner.offset();
    boolean untouched = scanner.untouched();
    long durable = end.current().durable();
    while (durable < expected && scanner.skipTo(expected)) {
      if (scanner.kind() == Frames.MARK) {
        durable = Math.max(durable, scanner.position());
      }
    }
    if (durable >= expected) {
      throw FileErrorMessages.at(path, offset, "record " + expected
          + " is not whole, although all up to record " + durable + " was durable");
    }
    if (untouched && unsureAt == 0) {
      unused = Optional.of(new UnusedSpace(path, offset));
      return;
    }
    if (!untouched) {
      LOG.info("{}: removed an incomplete write after record {} (offset {}), which is normal"
          + " after a crash;"
          + " nothing that was acknowledged is lost", path, expected - 1, offset);
    }
    try {
      settle(file, offset);
    } catch (IOException e) {
      throw FileErrorMessages.unwritable(path, e);
    }
  }

  /**
   * Shortens the file and makes it durable. Records that the last process possibly failed to force
   * are written again: after a failed force, the system may hold them in memory only, although it
   * regards them as written.
   */
  private void settle(DiskFile file, long length) throws IOException {
    file.truncate(length);
    if (unsureAt != 0) {
      ByteBuffer block = ByteBuffer.allocateDirect(BLOCK);
      for (long at = unsureAt; at < length; at += BLOCK) {
        block.clear().limit((int) Math.min(BLOCK, length - at));
        file.read(block, at);
        file.write(block.flip(), at);
      }
    }
    file.force(true);
  }
}
