package io.synod.api.passive;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends requests of a {@link ConditionalStore} over HTTP. {@link HttpRequest#timeout} does not
 * suffice: before JDK 26 it ends with the headers of the answer (JDK-8208693), so a connection that
 * stalls later would block the thread forever.
 */
public final class TimedRequest {
  /** 256 kbit/s. */
  private static final long SLOWEST_BYTES_PER_SECOND = 32 << 10;

  private TimedRequest() {}

  /**
   * Ends the threads and connections of a client, which otherwise stay until a garbage collection.
   * Call it in {@link ConditionalStore#close}: a store is opened again after each failure. Requests
   * that still run fail. Any thread; does not block.
   */
  public static void close(HttpClient http) {
    try {
      HttpClient.class.getMethod("shutdownNow").invoke(http);
    } catch (ReflectiveOperationException beforeJava21) {
      // There a client stops when its thread is interrupted, whose name has the client's number.
      String name = http.toString().replaceFirst(".*\\((\\d+)\\)", "HttpClient-$1-SelectorManager");
      ThreadGroup all = Thread.currentThread().getThreadGroup();
      while (all.getParent() != null) {
        all = all.getParent();
      }
      Thread[] threads = new Thread[2 * all.activeCount()];
      Arrays.stream(threads, 0, all.enumerate(threads))
          .filter(thread -> thread.getName().equals(name)).forEach(Thread::interrupt);
    }
  }

  /**
   * How long a request of so many bytes may be on its way: a second for each 32 KiB. The sender
   * cannot see its progress, because the buffers of sockets and proxies take megabytes at once.
   */
  public static Duration sendingTime(long bytes) {
    return Duration.ofSeconds(Math.max(0, bytes)).dividedBy(SLOWEST_BYTES_PER_SECOND);
  }

  /**
   * Sends a request and returns the whole answer, also over a slow link. Blocks until the server
   * has been silent for {@code silence}, not counting the {@link #sendingTime} of the request; then
   * the request is cancelled.
   *
   * @throws IOException if there is no complete answer in time, also if the thread is interrupted
   */
  public static HttpResponse<byte[]> sendUntilSilent(
      HttpClient http, HttpRequest request, Duration silence) throws IOException {
    long bytes = request.bodyPublisher().map(HttpRequest.BodyPublisher::contentLength).orElse(0L);
    AtomicLong end = new AtomicLong(System.nanoTime() + silence.plus(sendingTime(bytes)).toNanos());
    Runnable heard = () -> end.set(System.nanoTime() + silence.toNanos());
    return await(() -> http.send(request, headers -> {
      heard.run();
      ByteArrayOutputStream body = new ByteArrayOutputStream();
      return BodySubscribers.mapping(BodySubscribers.ofByteArrayConsumer(part -> {
        heard.run();
        part.ifPresent(body::writeBytes);
      }), done -> body.toByteArray());
    }), end, silence.toMillis() + " ms of silence");
  }

  /**
   * Sends a request and returns the whole answer. Blocks at most for {@code limit}; then the
   * request is cancelled. Large values on a slow link need {@link #sendUntilSilent}.
   *
   * @throws IOException if there is no complete answer in time, also if the thread is interrupted
   */
  public static HttpResponse<byte[]> send(HttpClient http, HttpRequest request, Duration limit)
      throws IOException {
    return await(() -> http.send(request, HttpResponse.BodyHandlers.ofByteArray()),
        new AtomicLong(System.nanoTime() + limit.toNanos()), limit.toMillis() + " ms");
  }

  /**
   * Sends on the calling thread, because the stages of {@code sendAsync} complete in the common
   * pool, which the application may keep busy.
   *
   * @param end a {@link System#nanoTime}, which may move meanwhile
   */
  private static HttpResponse<byte[]> await(
      Callable<HttpResponse<byte[]>> send, AtomicLong end, String limit) throws IOException {
    FutureTask<HttpResponse<byte[]>> request = new FutureTask<>(send);
    CompletableFuture<Void> over = new CompletableFuture<>();
    cancelAt(end, request, over);
    request.run();
    over.complete(null);
    try {
      return request.get();
    } catch (CancellationException e) {
      Thread.interrupted(); // by the timer
      throw new IOException("no complete answer within " + limit, e);
    } catch (InterruptedException | ExecutionException e) {
      if (e instanceof InterruptedException || e.getCause() instanceof InterruptedException) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted");
      }
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    }
  }

  /** The client cancels a request whose thread is interrupted. */
  private static void cancelAt(AtomicLong end, Future<?> request, CompletableFuture<Void> over) {
    long left = end.get() - System.nanoTime();
    if (left <= 0) {
      request.cancel(true);
    } else if (!over.isDone()) {
      over.copy().completeOnTimeout(null, left, TimeUnit.NANOSECONDS)
          .thenRun(() -> cancelAt(end, request, over));
    }
  }
}
