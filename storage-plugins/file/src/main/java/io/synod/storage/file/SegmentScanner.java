package io.synod.storage.file;

import io.synod.files.DiskFile;
import io.synod.legacy.OldFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * Reads the frames of one segment through a window that grows only for a frame larger than it.
 * After {@link #next} has returned false, {@link #skipTo} searches for a later frame.
 */
final class SegmentScanner {
  private static final int WINDOW = 1 << 20;
  private static final int STEP = 8;

  private final Frames frames;
  private final int readAhead;
  private final ByteBuffer zeros = ByteBuffer.allocate(WINDOW);
  private DiskFile file;
  private long size;
  private ByteBuffer window = Frames.buffer(WINDOW);
  private long windowAt;
  private long offset;
  private int length;
  private int kind;
  private long position;
  private boolean on;

  SegmentScanner(Frames frames) {
    this(frames, WINDOW);
  }

  /** Reads at least so many bytes at a time, which are not more than the window. */
  SegmentScanner(Frames frames, int readAhead) {
    this.frames = frames;
    this.readAhead = readAhead;
  }

  /** Starts to read the segment with this format and first position, behind its header. */
  void open(DiskFile newFile, int version, long first) throws IOException {
    frames.segment(OldFiles.checksumPosition(version, first));
    file = newFile;
    size = newFile.size();
    window.clear().limit(0);
    windowAt = 0;
    offset = FileHeader.SIZE;
    on = false;
  }

  /** Moves to this offset, where the next frame is expected. */
  void seek(long newOffset) {
    offset = newOffset;
    on = false;
  }

  /** Moves to the next frame. Returns false, and does not move, if there is no valid frame. */
  boolean next() throws IOException {
    if (on) {
      offset += Frames.size(length);
      on = false;
    }
    on = plausible() && whole();
    return on;
  }

  /**
   * Searches, after the current offset, for a frame of any kind whose position is at least
   * {@code least} and not larger than the rest of the file could hold.
   */
  boolean skipTo(long least) throws IOException {
    on = false;
    for (offset += STEP; offset + Frames.OVERHEAD <= size; offset += STEP) {
      long most = least + (size - offset) / STEP;
      if (plausible() && position >= least && position <= most && whole()) {
        on = true;
        return true;
      }
      if (kind == 0 && position == 0) {
        offset += zerosAfter(offset + STEP);
      }
    }
    offset = Math.max(size, FileHeader.SIZE);
    return false;
  }

  /**
   * The number of zeros in the window from this offset on, in whole steps. No frame starts there,
   * and most of a new segment consists of them.
   */
  private int zerosAfter(long from) {
    int at = (int) Math.min(from - windowAt, window.limit());
    int different = window.slice(at, window.limit() - at).mismatch(zeros);
    return (different < 0 ? zeros.capacity() : different) / STEP * STEP;
  }

  private boolean plausible() throws IOException {
    if (offset + Frames.OVERHEAD > size || !load(Frames.OVERHEAD)) {
      return false;
    }
    int at = (int) (offset - windowAt);
    int word = window.getInt(at + 4);
    kind = Frames.kind(word);
    length = Frames.length(word);
    position = window.getLong(at + 8);
    boolean known = kind == Frames.RECORD || kind == Frames.MARK && length == 0;
    return known && offset + Frames.size(length) <= size;
  }

  private boolean whole() throws IOException {
    return load(Frames.size(length))
        && frames.valid(window, (int) (offset - windowAt), length);
  }

  private boolean load(int bytes) throws IOException {
    if (offset >= windowAt && offset + bytes <= windowAt + window.limit()) {
      return true;
    }
    if (bytes > window.capacity()) {
      window = Frames.buffer(bytes);
    }
    window.clear().limit(Math.max(bytes, readAhead));
    file.read(window, offset);
    window.flip();
    windowAt = offset;
    return window.limit() >= bytes;
  }

  /** Whether the frames end at the current offset without a torn frame. */
  boolean untouched() throws IOException {
    if (offset + Frames.OVERHEAD > size || !load(Frames.OVERHEAD)) {
      return true;
    }
    int at = (int) (offset - windowAt);
    return window.getLong(at) == 0 && window.getLong(at + 8) == 0;
  }

  long offset() {
    return offset;
  }

  int kind() {
    return kind;
  }

  long position() {
    return position;
  }

  int length() {
    return length;
  }

  /** The current record's bytes, valid until the next move; big endian, read-only. */
  ByteBuffer payload() {
    int at = (int) (offset - windowAt) + Frames.OVERHEAD;
    return window.slice(at, length).order(ByteOrder.BIG_ENDIAN);
  }
}
