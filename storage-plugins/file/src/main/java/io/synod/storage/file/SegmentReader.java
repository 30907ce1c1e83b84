package io.synod.storage.file;

import io.synod.api.storage.Journal;
import io.synod.api.storage.StorageException;
import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.files.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** Reads durable records of a journal that is in use, through files that it opens itself. */
final class SegmentReader implements Journal.Reader {
  private final Disk disk;
  private final StoreFiles files;
  private final StoreIdentity identity;
  private final SegmentScanner scanner;

  SegmentReader(Disk disk, StoreFiles files, StoreIdentity identity) {
    this.disk = disk;
    this.files = files;
    this.identity = identity;
    this.scanner = new SegmentScanner(new Frames(identity));
  }

  @Override
  public void read(long first, long last, Journal.Visitor visitor) throws StorageException {
    TreeMap<Long, Path> segments = files.segments();
    for (long next = first; next <= last; ) {
      Map.Entry<Long, Path> segment = segments.floorEntry(next);
      if (segment == null) {
        throw FileErrorMessages.missing(files.segment(next), "no segment has record " + next);
      }
      Long following = segments.higherKey(next);
      long end = following == null ? last : Math.min(last, following - 1);
      read(segment.getValue(), segment.getKey(), next, end, visitor);
      next = end + 1;
    }
  }

  private void read(Path path, long start, long first, long last, Journal.Visitor visitor)
      throws StorageException {
    try (DiskFile file = disk.read(path)) {
      FileHeader header = FileHeader.read(file, path, FileHeader.SEGMENT, identity);
      scanner.open(file, header.version(), start);
      for (long expected = start; expected <= last; expected++) {
        if (!nextRecord() || scanner.position() != expected) {
          throw FileErrorMessages.at(
              path, scanner.offset(), "record " + expected + " is not whole");
        }
        if (expected >= first) {
          visitor.record(expected, scanner.payload());
        }
      }
    } catch (StorageException e) {
      throw e;
    } catch (IOException e) {
      throw FileErrorMessages.unreadable(path, e);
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
