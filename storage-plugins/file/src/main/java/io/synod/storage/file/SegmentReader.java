package io.synod.storage.file;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.files.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/** Reads durable records of a journal that is in use, through files that it opens itself. */
final class SegmentReader implements Journal.Reader {
  private static final int MARK_BYTES = 4 << 10;

  private final Disk disk;
  private final StoreFiles files;
  private final StoreIdentity identity;
  private final SegmentScanner scanner;
  /** By the first position of their segment. */
  private final Map<Long, Marks> marks = new TreeMap<>();

  /** The offsets of some records that were read before, so that a read need not scan to them. */
  private static final class Marks {
    private long[] positions;
    private long[] offsets = {FileHeader.SIZE};
    private int count = 1;

    Marks(long first) {
      positions = new long[] {first};
    }

    void passed(long position, long offset) {
      if (offset - offsets[count - 1] >= MARK_BYTES) {
        if (count == positions.length) {
          positions = Arrays.copyOf(positions, 2 * count);
          offsets = Arrays.copyOf(offsets, 2 * count);
        }
        positions[count] = position;
        offsets[count++] = offset;
      }
    }

    int floor(long position) {
      int found = Arrays.binarySearch(positions, 0, count, position);
      return found >= 0 ? found : -found - 2;
    }
  }

  SegmentReader(Disk disk, StoreFiles files, StoreIdentity identity) {
    this.disk = disk;
    this.files = files;
    this.identity = identity;
    this.scanner = new SegmentScanner(new Frames(identity), 2 * MARK_BYTES);
  }

  @Override
  public void read(long first, long last, Journal.Visitor visitor) throws StorageException {
    visit(last - first + 1, index -> first + index, visitor);
  }

  @Override
  public void readEach(long[] positions, Journal.Visitor visitor) throws StorageException {
    visit(positions.length, index -> positions[(int) index], visitor);
  }

  private void visit(long count, LongUnaryOperator positions, Journal.Visitor visitor)
      throws StorageException {
    TreeMap<Long, Path> segments = files.segments();
    marks.keySet().retainAll(segments.keySet());
    long done = 0;
    while (done < count) {
      long first = positions.applyAsLong(done);
      Long start = segments.floorKey(first);
      if (start == null) {
        throw FileErrorMessages.missing(files.segment(first), "no segment has record " + first);
      }
      long end = Objects.requireNonNullElse(segments.higherKey(start), Long.MAX_VALUE);
      Path path = segments.get(start);
      Marks known = marks.computeIfAbsent(start, Marks::new);
      try (DiskFile file = disk.read(path)) {
        FileHeader header = FileHeader.read(file, path, FileHeader.SEGMENT, identity);
        scanner.open(file, header.version(), start);
        for (long next = start; done < count && positions.applyAsLong(done) < end; done++) {
          long wanted = positions.applyAsLong(done);
          advance(path, known, next, wanted);
          visitor.record(wanted, scanner.payload());
          next = wanted + 1;
        }
      } catch (StorageException e) {
        throw e;
      } catch (IOException e) {
        throw FileErrorMessages.unreadable(path, e);
      }
    }
  }

  /** Moves the scanner, which is before the record {@code next}, onto the wanted one. */
  private void advance(Path path, Marks known, long next, long wanted) throws IOException {
    int mark = known.floor(wanted);
    if (known.positions[mark] > next) {
      scanner.seek(known.offsets[mark]);
    }
    for (long expected = Math.max(next, known.positions[mark]); expected <= wanted; expected++) {
      if (!nextRecord() || scanner.position() != expected) {
        throw FileErrorMessages.at(path, scanner.offset(), "record " + expected + " is not whole");
      }
      known.passed(expected, scanner.offset());
    }
  }

  private boolean nextRecord() throws IOException {
    while (scanner.next()) {
      if (scanner.kind() == Frames.RECORD) {
        return true;
      }
    }
    return false;
  }
}
