package io.synod.admin.http;

import io.netty.channel.Channel;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * A body of any length, which the port's thread adds to and another thread reads. The port reads
 * no more while much waits, and closes a connection whose client stalls. Closing drops the rest.
 */
final class UploadedBody extends InputStream {
  private static final int MAX_WAITING_BYTES = 1 << 20;

  private final Channel channel;
  private final Duration stall;
  private final Queue<ByteBuffer> parts = new ArrayDeque<>();
  /** With the reason if the body is not complete. */
  private final CompletableFuture<Optional<String>> ended = new CompletableFuture<>();
  private long waitingBytes;
  private long heard = System.nanoTime();
  private boolean closed;

  UploadedBody(Channel channel, Duration stall) {
    this.channel = channel;
    this.stall = stall;
    watch();
  }

  private synchronized void watch() {
    long left = channel.config().isAutoRead()
        ? heard + stall.toNanos() - System.nanoTime() : stall.toNanos();
    if (left <= 0 && !ended.isDone()) {
      channel.close();
    } else if (!ended.isDone()) {
      channel.eventLoop().schedule(this::watch, left, TimeUnit.NANOSECONDS);
    }
  }

  synchronized void add(byte[] bytes) {
    if (!closed && bytes.length > 0) {
      parts.add(ByteBuffer.wrap(bytes));
      waitingBytes += bytes.length;
    }
    changed();
  }

  /** Only the first call counts. */
  synchronized void end(Optional<String> failure) {
    ended.complete(failure);
    notifyAll();
  }

  /** Completes when no more will arrive. */
  CompletionStage<?> arrived() {
    return ended;
  }

  private void changed() {
    heard = System.nanoTime();
    channel.config().setAutoRead(waitingBytes < MAX_WAITING_BYTES);
    notifyAll();
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
  }

  @Override
  public synchronized int read(byte[] into, int offset, int length) throws IOException {
    Objects.checkFromIndexSize(offset, length, into.length);
    while (length > 0 && parts.isEmpty() && !ended.isDone() && !closed) {
      try {
        wait();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while waiting for the body");
      }
    }
    Optional<String> failure =
        closed ? Optional.of("the body is closed") : ended.getNow(Optional.empty());
    if (failure.isPresent()) {
      throw new IOException(failure.get());
    } else if (parts.isEmpty()) {
      return length == 0 ? 0 : -1;
    }
    int count = Math.min(length, parts.element().remaining());
    if (!parts.element().get(into, offset, count).hasRemaining()) {
      parts.remove();
    }
    waitingBytes -= count;
    changed();
    return count;
  }

  @Override
  public synchronized void close() {
    closed = true;
    parts.clear();
    waitingBytes = 0;
    changed();
  }
}
