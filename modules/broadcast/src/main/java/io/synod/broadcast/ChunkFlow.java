package io.synod.broadcast;

import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * The speed of one copy of a snapshot. It asks for further chunks ahead while they arrive quickly,
 * so a slow link still carries one at a time. It also keeps the copy below a rate.
 */
final class ChunkFlow {
  private static final long QUICK_NANOS = Duration.ofMillis(200).toNanos();
  /** Timers are too coarse for shorter pauses. */
  private static final long BURST_NANOS = Duration.ofMillis(20).toNanos();
  private static final int MAX_AHEAD = 8;

  private final long length;
  private final long aheadBytes;
  private final long begunNanos;
  private final double nanosPerByte;
  private final TreeMap<Long, byte[]> arrived = new TreeMap<>();
  private long offset;
  /** The offset of the last chunk that was asked for; below {@link #offset} if none is open. */
  private long asked = -1;
  /** The size of the source's chunks, which may be less than this node asks for. */
  private int chunkBytes = 1;
  private int ahead;
  private long writtenNanos;
  private long dueNanos;

  ChunkFlow(long length, long aheadBytes, long bytesPerSecond, long now) {
    this.length = length;
    this.aheadBytes = aheadBytes;
    this.nanosPerByte = 1e9 / bytesPerSecond;
    this.writtenNanos = now;
    this.begunNanos = now;
    this.dueNanos = now;
  }

  /** Gives {@code request} the offsets to ask for now. */
  void ask(LongConsumer request) {
    long last = Math.min(offset + (long) ahead * chunkBytes, length - 1);
    if (asked < offset) {
      asked = offset;
      request.accept(asked);
    }
    while (asked + chunkBytes <= last) {
      asked += chunkBytes;
      request.accept(asked);
    }
  }

  /** Nothing that was asked for is expected any more. */
  void startAgain() {
    arrived.clear();
    asked = -1;
    ahead = 0;
  }

  boolean expects(long at) {
    return at == offset || at > offset && at <= asked && (at - offset) % chunkBytes == 0;
  }

  void arrived(long at, byte[] bytes) {
    arrived.putIfAbsent(at, bytes);
  }

  /** The chunk to write next, if it has arrived. */
  Optional<byte[]> next() {
    return Optional.ofNullable(arrived.get(offset));
  }

  /** Counts that chunk; returns for how many nanoseconds the copy must pause. */
  long pause(int bytes, long now) {
    dueNanos = (dueNanos - now > 0 ? dueNanos : now) + (long) (bytes * nanosPerByte);
    return dueNanos - now > BURST_NANOS ? dueNanos - now : 0;
  }

  /** A chunk of that size is written, and the copy continues at {@code reached}. */
  void written(int bytes, long reached, long now) {
    arrived.remove(offset);
    if (bytes != chunkBytes || reached != offset + bytes) {
      startAgain();
    } else {
      ahead = now - writtenNanos > QUICK_NANOS ? ahead / 2
          : (int) Math.min(ahead + 1, Math.min(MAX_AHEAD, aheadBytes / bytes));
    }
    chunkBytes = bytes;
    offset = reached;
    writtenNanos = now;
  }

  /** When the copy has last advanced. */
  long progressNanos() {
    return writtenNanos;
  }

  /** How long the copy took up to then. */
  long investedNanos() {
    return writtenNanos - begunNanos;
  }
}
