package io.synod.storage.file;

import io.synod.api.storage.StoreIdentity;
import io.synod.files.Disk;
import io.synod.files.DiskFile;
import io.synod.security.SafeLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Writes and forces segments, and begins new ones. Only the journal's thread uses it. */
final class SegmentWriter {
  private static final SafeLog LOG = SafeLog.of(SegmentWriter.class);

  private final Disk disk;
  private final StoreFiles files;
  private final StoreIdentity identity;
  private final DurableEndFile end;
  private final SegmentAllocator allocator;
  private final BlockWriter blocks = new BlockWriter();
  private DiskFile file;
  /** The files of earlier segments may still exist, because another thread removes them. */
  private long releasedBefore;
  /** The file that was used last, to be named in errors. */
  private Path touched;
  private Recovery.UnusedSpace unused;

  SegmentWriter(
      Disk disk, StoreFiles files, StoreIdentity identity, DurableEndFile end,
      SegmentAllocator allocator) {
    this.disk = disk;
    this.files = files;
    this.identity = identity;
    this.end = end;
    this.allocator = allocator;
    this.touched = files.directory();
  }

  /** Leaves all files as they are until the first record is written. Before the thread starts. */
  void cutLater(Recovery.UnusedSpace space) {
    unused = space;
  }

  private void cutUnused() throws IOException {
    if (unused != null) {
      touched = unused.segment();
      try (DiskFile last = disk.update(unused.segment())) {
        last.truncate(unused.offset());
        last.force(true);
      }
      unused = null;
      allocator.prepare();
    }
  }

  /**
   * Continues in a new segment whose first record has position {@code first}. Forces the previous
   * segment first, so that only the last segment can ever be torn.
   */
  void roll(long first, boolean checkpoint, long bytes) throws IOException {
    cutUnused();
    finish(first - 1);
    touched = files.prepared();
    FileHeader header = new FileHeader(FileHeader.SEGMENT, first, checkpoint, identity);
    try (DiskFile fresh = allocator.take(BlockWriter.roundUp(bytes))) {
      fresh.write(ByteBuffer.allocate(Frames.END), FileHeader.SIZE);
      fresh.write(header.encode(), 0);
      fresh.force(false);
    }
    disk.moveDurably(files.prepared(), files.segment(first));
    touched = files.segment(first);
    end.write(end.current().newest(first));
    end.force();
    file = disk.direct(files.segment(first));
    blocks.open(file, header.encode());
    allocator.prepare();
  }

  private void finish(long last) throws IOException {
    if (file != null) {
      flush();
      force(last);
      file.close();
      file = null;
    }
  }

  /** Adds frames to the segment. They may stay in memory until {@link #flush}. */
  void append(ByteBuffer frames) throws IOException {
    blocks.append(frames);
  }

  /** Writes all frames and, behind them, zeros, which the next frames overwrite. */
  void flush() throws IOException {
    blocks.flush();
  }

  /** Forces all written frames, up to position {@code last}. */
  void force(long last) throws IOException {
    if (last > end.current().durable()) {
      file.force(false);
      end.reached(last);
    }
  }

  /** The journal was forced up to this position. */
  long durable() {
    return end.durable();
  }

  /**
   * Drops the segments before the one that starts with {@code first}. Records this before any of
   * their files is used again.
   */
  void dropBefore(long first) throws IOException {
    touched = files.durableEnd();
    end.write(end.current().oldest(first));
    end.force();
    List<Path> dropped = new ArrayList<>(files.segments().subMap(releasedBefore, first).values());
    releasedBefore = first;
    allocator.release(dropped);
  }

  /** The file to name in an error. */
  Path touched() {
    return touched;
  }

  /** Closes the files without forcing them. */
  void close() {
    try (DurableEndFile closedLast = end) {
      if (file != null) {
        file.close();
      }
    } catch (IOException e) {
      LOG.info("cannot close {}; nothing that was acknowledged is lost: {}",
          touched, e.getMessage());
    }
  }
}
