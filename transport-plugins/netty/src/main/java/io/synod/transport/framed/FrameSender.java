package io.synod.transport.framed;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Calls one connection on the threads of a pool, so that a blocked call delays no other connection.
 * Any thread; never blocks.
 */
final class FrameSender {
  private static final long LINGER_SECONDS = 1;

  private final FrameConnection connection;
  private final Executor pool;
  private final Consumer<Throwable> failures;
  private final Queue<byte[]> queue = new ArrayDeque<>();
  /** Incomplete while a thread sends the queue. */
  private CompletableFuture<Void> sending = CompletableFuture.completedFuture(null);

  FrameSender(FrameConnection connection, Executor pool, Consumer<Throwable> failures) {
    this.connection = connection;
    this.pool = pool;
    this.failures = failures;
  }

  /** Must not be called after {@link #close}. */
  synchronized void send(byte[] frame) {
    queue.add(frame);
    if (sending.isDone()) {
      sending = new CompletableFuture<>();
      pool.execute(this::sendAll);
    }
  }

  private void sendAll() {
    for (byte[] frame = next(); frame != null; frame = next()) {
      try {
        connection.send(frame);
      } catch (Throwable e) { // of the plugin's code, and it concerns only this connection
        dropQueue();
        failures.accept(e);
      }
    }
  }

  private synchronized byte[] next() {
    if (queue.isEmpty()) {
      sending.complete(null);
    }
    return queue.poll();
  }

  private synchronized void dropQueue() {
    queue.clear();
  }

  /** Closes the connection after the queued frames, unless these take too long. */
  synchronized void close() {
    Future<?> last = sending;
    pool.execute(() -> {
      try {
        last.get(LINGER_SECONDS, TimeUnit.SECONDS);
      } catch (InterruptedException | ExecutionException | TimeoutException e) {
        dropQueue();
      }
      PluginNetwork.close(connection::close);
    });
  }
}
