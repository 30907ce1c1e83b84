package io.synod.testkit.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/** Reads ahead on another thread, and hands out each byte a fixed time after it has arrived. */
final class DelayedInput extends InputStream {
  static final int BUFFER = 1 << 16;
  /** Limits the bytes under way, as the window of a real connection does. */
  private static final int MAX_PARTS = 1 << 10;

  private final BlockingQueue<Part> parts = new ArrayBlockingQueue<>(MAX_PARTS);
  private final Future<?> reading;
  private ByteBuffer due = ByteBuffer.allocate(0);
  private boolean ended;

  /** Bytes that may go on at this time; none at the end of the input. */
  private record Part(long dueNanos, ByteBuffer bytes) {}

  DelayedInput(InputStream in, Duration delay, ExecutorService threads) {
    reading = threads.submit(() -> readAhead(in, delay));
  }

  private Void readAhead(InputStream in, Duration delay) throws InterruptedException {
    byte[] buffer = new byte[BUFFER];
    try {
      for (int read = in.read(buffer); read > 0; read = in.read(buffer)) {
        parts.put(new Part(
            System.nanoTime() + delay.toNanos(), ByteBuffer.wrap(Arrays.copyOf(buffer, read))));
      }
    } catch (IOException e) {
      // A broken connection ends like a closed one, after the bytes that are under way.
    }
    parts.put(new Part(System.nanoTime(), ByteBuffer.allocate(0)));
    return null;
  }

  @Override
  public int read() throws IOException {
    return awaitBytes() ? Byte.toUnsignedInt(due.get()) : -1;
  }

  @Override
  public int read(byte[] into, int offset, int most) throws IOException {
    if (!awaitBytes()) {
      return -1;
    }
    int length = Math.min(most, due.remaining());
    due.get(into, offset, length);
    return length;
  }

  private boolean awaitBytes() throws InterruptedIOException {
    if (!ended && !due.hasRemaining()) {
      try {
        Part next = parts.take();
        Wait.pause(Duration.ofNanos(next.dueNanos() - System.nanoTime()));
        due = next.bytes();
        ended = !due.hasRemaining();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException();
      }
    }
    return !ended;
  }

  @Override
  public void close() {
    reading.cancel(true);
  }
}
