package io.synod.storage.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ArrayBlockingQueue;

/**
 * Passes frames from the loop to the journal's thread without a lock for each record. It is a chain
 * of chunks: the loop fills and publishes them, the journal's thread writes them out and returns
 * them.
 */
final class AppendBuffer {
  /** Small enough to stay in a core's cache, large enough for few writes. */
  static final int CHUNK = 256 << 10;
  private static final int KEPT = 16;
  /** Records with several batches, which are frequent under load, are not much longer. */
  private static final int LARGE = 4 << 20;
  /** Java allows as many bytes of direct buffers as the heap has; these take a sixteenth. */
  private static final int KEPT_LARGE =
      (int) Math.max(1, Math.min(KEPT, Runtime.getRuntime().maxMemory() / 16 / LARGE));

  /** Used only once for each chunk. */
  private final ArrayBlockingQueue<Chunk> free = new ArrayBlockingQueue<>(KEPT);
  private final ArrayBlockingQueue<Chunk> freeLarge = new ArrayBlockingQueue<>(KEPT_LARGE);
  private Chunk tail = new Chunk(0);
  private Chunk head = tail;
  private long appendedBytes;
  private long drainedBytes;
  private volatile long writtenBytes;
  private volatile long publishedPosition;

  /** A piece of the chain. The plain fields are set before the chunk is linked. */
  private static final class Chunk {
    final ByteBuffer buffer;
    final ByteBuffer view;
    int written;
    boolean startsSegment;
    boolean checkpoint;
    long firstPosition;
    long segmentBytes;
    volatile int published;
    volatile Chunk next;

    Chunk(int bytes) {
      buffer = Frames.buffer(bytes);
      view = buffer.duplicate();
    }
  }

  // The loop's side.

  /** The buffer to write the next frames into, if they fit. */
  ByteBuffer current() {
    return tail.buffer;
  }

  /** Continues in a chunk that has space for that many bytes; publishes all before. */
  void more(int bytes, long lastPosition) {
    link(chunk(bytes), lastPosition);
  }

  /** Continues in a chunk for the first bytes of a new segment of at least {@code segmentBytes}. */
  void segment(int bytes, long first, boolean checkpoint, long segmentBytes) {
    Chunk chunk = chunk(bytes);
    chunk.startsSegment = true;
    chunk.checkpoint = checkpoint;
    chunk.firstPosition = first;
    chunk.segmentBytes = segmentBytes;
    link(chunk, first - 1);
  }

  /**
   * A chunk with space for that many bytes. Chunks are reused, because the JVM fills a new one with
   * zeros, which takes longer than writing to it.
   */
  private Chunk chunk(int bytes) {
    if (bytes <= CHUNK) {
      Chunk chunk = free.poll();
      return chunk == null ? new Chunk(CHUNK) : chunk;
    }
    Chunk chunk = freeLarge.poll();
    return chunk == null || chunk.buffer.capacity() < bytes
        ? new Chunk(2 * Integer.highestOneBit(bytes - 1)) : chunk;
  }

  private void link(Chunk chunk, long lastPosition) {
    appendedBytes += tail.buffer.position();
    publish(lastPosition);
    tail.next = chunk;
    tail = chunk;
  }

  /**
   * Makes all appended frames, up to position {@code lastPosition}, visible to the journal's
   * thread.
   */
  void publish(long lastPosition) {
    tail.published = tail.buffer.position();
    publishedPosition = lastPosition;
  }

  /** How many bytes of full chunks are not yet written out. */
  long backlog() {
    return appendedBytes - writtenBytes;
  }

  // The journal's thread.

  /** Writes out all published frames; returns the position of the last one. */
  long drainTo(SegmentWriter writer) throws IOException {
    long upTo = publishedPosition;
    while (true) {
      // The order matters: the end of this chunk is final only once there is a next one.
      Chunk next = head.next;
      write(head, head.published, writer);
      if (next == null) {
        writer.flush();
        return upTo;
      }
      recycle(head);
      head = next;
    }
  }

  private void write(Chunk chunk, int end, SegmentWriter writer) throws IOException {
    if (end == chunk.written) {
      return;
    }
    if (chunk.startsSegment) {
      writer.roll(chunk.firstPosition, chunk.checkpoint, chunk.segmentBytes);
      chunk.startsSegment = false;
    }
    writer.append(chunk.view.limit(end).position(chunk.written));
    chunk.written = end;
  }

  private void recycle(Chunk chunk) {
    drainedBytes += chunk.written;
    writtenBytes = drainedBytes;
    ArrayBlockingQueue<Chunk> to = chunk.buffer.capacity() == CHUNK ? free : freeLarge;
    if (chunk.buffer.capacity() <= LARGE && to.remainingCapacity() > 0) {
      chunk.buffer.clear();
      chunk.view.clear();
      chunk.written = 0;
      chunk.published = 0;
      chunk.next = null;
      to.add(chunk);
    }
  }
}
