package io.synod.testkit.simulator.disk;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.world.SeededRandom;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The bytes of one journal, with the same facts that distinguish a torn tail from damage in the
 * file store: the durable end, which is rewritten after each force (exact after a crash of the
 * process, possibly too low after a loss of power), and marks between records. A checkpoint starts
 * a segment. A segment is forced before the next one is created, so only the last segment can have
 * holes.
 */
final class JournalImage {
  private static final int HEADER = 8;
  private static final byte[] NOTHING = new byte[0];

  private final CRC32C crc = new CRC32C();
  private final List<Frame> frames = new ArrayList<>();
  private long oldest = 1;
  private long marked;
  /**
   * The last forced record; the position in the durable end; the position that is there after any
   * crash.
   */
  private long forced;
  private long durableEnd;
  private long settledEnd;

  /** An independent copy of the current state. */
  JournalImage copy() {
    JournalImage copy = new JournalImage();
    copy.frames.addAll(frames);
    copy.oldest = oldest;
    copy.marked = marked;
    copy.forced = forced;
    copy.durableEnd = durableEnd;
    copy.settledEnd = settledEnd;
    return copy;
  }

  void append(long position, long durable, boolean checkpoint, ByteBuffer record) {
    byte[] bytes = new byte[HEADER + record.remaining()];
    record.get(record.position(), bytes, HEADER, record.remaining());
    crc.reset();
    crc.update(bytes, HEADER, record.remaining());
    ByteBuffer.wrap(bytes).putInt(record.remaining()).putInt((int) crc.getValue());
    long mark = durable > marked ? durable : 0;
    marked = Math.max(marked, durable);
    frames.add(new Frame(position, mark, checkpoint, bytes, true));
  }

  /** Notes that the journal was forced up to this position. */
  void forced(long durable) {
    forced = durable;
    durableEnd = durable;
  }

  /** The position of the last checkpoint, or 0. */
  long lastCheckpoint() {
    for (int i = frames.size() - 1; i >= 0; i--) {
      if (frames.get(i).checkpoint) {
        return frames.get(i).position;
      }
    }
    return 0;
  }

  /** Deletes everything before that position, which must belong to a forced checkpoint. */
  void dropBefore(long position) {
    frames.subList(0, (int) (position - oldest)).clear();
    oldest = position;
    settledEnd = durableEnd;
  }

  void clear() {
    frames.clear();
    oldest = 1;
    marked = 0;
    forced = 0;
    durableEnd = 0;
    settledEnd = 0;
  }

  /** The position of the first record. */
  long oldest() {
    return oldest;
  }

  long bytes() {
    return frames.stream().mapToLong(frame -> frame.bytes.length).sum();
  }

  /** The record at that position. */
  ByteBuffer read(long position) throws CorruptionFoundException {
    ByteBuffer content = position < oldest || position >= oldest + frames.size()
        ? null : content(frames.get((int) (position - oldest)));
    if (content == null) {
      throw new CorruptionFoundException("record " + position + " is missing, or is not whole");
    }
    return content;
  }

  int size() {
    return frames.size();
  }

  /** Loses unforced records as a crash would. */
  void crash(SeededRandom random, DiskFaults faults) {
    int from = lastSegment(random, firstUnforced());
    if (faults.isScattered()) {
      scatter(random, faults, from);
      durableEnd = settledEnd + random.nextLong(durableEnd - settledEnd + 1);
    } else {
      int kept = faults.losesAllUnforced() ? from : from + random.nextInt(frames.size() - from + 1);
      boolean torn = kept < frames.size() && faults.isTorn() && random.nextBoolean();
      truncate(torn ? kept + 1 : kept);
      if (torn) {
        tear(random, faults, kept);
      }
    }
  }

  private int firstUnforced() {
    int first = frames.size();
    while (first > 0 && frames.get(first - 1).position > forced) {
      first--;
    }
    return first;
  }

  /** The start of the last segment that is on the disk; everything after it is lost. */
  private int lastSegment(SeededRandom random, int unforced) {
    int start = unforced;
    for (int i = unforced; i < frames.size(); i++) {
      if (frames.get(i).checkpoint) {
        if (random.nextBoolean()) {
          truncate(i);
        } else {
          start = i;
          forced(frames.get(i).position - 1);
          settledEnd = durableEnd;
        }
      }
    }
    return start;
  }

  private void scatter(SeededRandom random, DiskFaults faults, int from) {
    int last = from;
    for (int i = from; i < frames.size(); i++) {
      if (random.nextBoolean()) {
        frames.set(i, frames.get(i).with(NOTHING));
      } else {
        if (faults.isTorn() && random.chance(0.2)) {
          tear(random, faults, i);
        }
        faults.counts().add(FaultKind.SCATTERED_WRITES);
        last = i + 1;
      }
    }
    truncate(last);
  }

  private void tear(SeededRandom random, DiskFaults faults, int index) {
    byte[] bytes = frames.get(index).bytes.clone();
    if (bytes.length == 0) {
      return; // An earlier crash has already lost it.
    }
    int from = random.nextInt(bytes.length);
    boolean zeros = random.nextBoolean();
    for (int i = from; i < bytes.length; i++) {
      bytes[i] = zeros ? 0 : (byte) random.nextInt();
    }
    frames.set(index, frames.get(index).with(bytes));
    faults.counts().add(FaultKind.TORN_WRITES);
  }

  private void truncate(int size) {
    frames.subList(size, frames.size()).clear();
  }

  /**
   * Reads all records up to the first bad one. If the rest was durable, this is damage; otherwise
   * the rest is removed. Makes the remaining records durable, and returns the position of the last
   * one.
   */
  long replay(Consumer<ByteBuffer> visitor) throws CorruptionFoundException {
    int read = 0;
    ByteBuffer content = frames.isEmpty() ? null : content(frames.get(0));
    while (content != null) {
      visitor.accept(content);
      read++;
      content = read < frames.size() ? content(frames.get(read)) : null;
    }
    long last = oldest + read - 1;
    long proven = provenFrom(read);
    if (proven > last) {
      throw new CorruptionFoundException("record " + (last + 1)
          + " is not whole, although all up to record " + proven + " was durable");
    }
    truncate(read);
    forced(last);
    settledEnd = last;
    marked = 0;
    return last;
  }

  /**
   * The highest position that was durable, according to the durable end and the marks from that
   * frame on.
   */
  private long provenFrom(int index) throws CorruptionFoundException {
    long proven = durableEnd;
    for (int i = index; i < frames.size(); i++) {
      Frame frame = frames.get(i);
      if (frame.mark > proven && content(frame) != null) {
        proven = frame.mark;
      }
    }
    return proven;
  }

  /**
   * Flips a bit of a forced record, but only where every recovery can detect it: the file store
   * does not promise to detect damage in the last forced group after a loss of power.
   */
  boolean flip(SeededRandom random) {
    long proven = settledEnd;
    for (Frame frame : frames) {
      proven = frame.position <= forced ? Math.max(proven, frame.mark) : proven;
    }
    int candidates = (int) (proven - oldest + 1);
    if (candidates <= 0) {
      return false;
    }
    int index = random.nextInt(candidates);
    byte[] bytes = frames.get(index).bytes.clone();
    int bit = random.nextInt(bytes.length * 8);
    bytes[bit / 8] ^= (byte) (1 << bit % 8);
    frames.set(index, frames.get(index).with(bytes));
    return true;
  }

  /** Makes a forced record unreadable. */
  boolean loseSector(SeededRandom random) {
    int forced = firstUnforced();
    if (forced == 0) {
      return false;
    }
    int index = random.nextInt(forced);
    frames.set(index, frames.get(index).unreadable());
    return true;
  }

  private ByteBuffer content(Frame of) throws CorruptionFoundException {
    if (!of.readable) {
      throw new CorruptionFoundException("record " + of.position
          + " cannot be read: input/output error");
    }
    ByteBuffer frame = ByteBuffer.wrap(of.bytes);
    if (frame.remaining() < HEADER) {
      return null;
    }
    int length = frame.getInt();
    int sum = frame.getInt();
    return length == frame.remaining() && checksum(frame) == sum ? frame : null;
  }

  private int checksum(ByteBuffer content) {
    crc.reset();
    crc.update(content.duplicate());
    return (int) crc.getValue();
  }

  private record Frame(
      long position, long mark, boolean checkpoint, byte[] bytes, boolean readable) {
    Frame with(byte[] other) {
      return new Frame(position, mark, checkpoint, other, readable);
    }

    Frame unreadable() {
      return new Frame(position, mark, checkpoint, bytes, false);
    }
  }
}
