package io.synod.tools.cluster;

import io.synod.testkit.cluster.Wait;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Passes connections on to a port of the loopback interface, with a delay in both directions. */
final class DelayProxy implements AutoCloseable {
  private static final int BUFFER = 1 << 16;
  /** Limits the bytes under way, as the window of a real connection does. */
  private static final int MAX_PARTS = 1 << 10;

  private final ServerSocket server;
  private final int target;
  private final Duration oneWay;
  private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
    Thread thread = new Thread(task, "delay-proxy");
    thread.setDaemon(true);
    return thread;
  });

  /** Bytes that may go on at this time; none at the end of a connection. */
  private record Part(long dueNanos, ByteBuffer bytes) {}

  /** Listens at a free port. */
  DelayProxy(int target, Duration oneWay) throws IOException {
    this.server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    this.target = target;
    this.oneWay = oneWay;
    start(() -> {
      while (true) {
        Socket caller = server.accept();
        start(() -> serve(caller));
      }
    });
  }

  int port() {
    return server.getLocalPort();
  }

  /** A task ends with an exception when a side closes its connection, which the other one sees. */
  private Future<?> start(Callable<?> task) {
    return threads.submit(task);
  }

  private Void serve(Socket caller) throws IOException, InterruptedException {
    try (caller; Socket own = new Socket(InetAddress.getLoopbackAddress(), target)) {
      start(() -> copy(own, caller));
      return copy(caller, own);
    }
  }

  private Void copy(Socket from, Socket to) throws IOException, InterruptedException {
    BlockingQueue<Part> parts = new ArrayBlockingQueue<>(MAX_PARTS);
    Future<?> reading = start(() -> read(from, parts));
    try (from; to) {
      to.setTcpNoDelay(true);
      for (Part part = parts.take(); part.bytes().hasRemaining(); part = parts.take()) {
        Wait.pause(Duration.ofNanos(part.dueNanos() - System.nanoTime()));
        to.getOutputStream().write(part.bytes().array());
      }
      return null;
    } finally {
      reading.cancel(true);
    }
  }

  private Void read(Socket from, BlockingQueue<Part> parts)
      throws IOException, InterruptedException {
    byte[] buffer = new byte[BUFFER];
    try {
      InputStream in = from.getInputStream();
      for (int read = in.read(buffer); read > 0; read = in.read(buffer)) {
        parts.put(new Part(
            System.nanoTime() + oneWay.toNanos(), ByteBuffer.wrap(Arrays.copyOf(buffer, read))));
      }
      return null;
    } finally {
      parts.put(new Part(0, ByteBuffer.allocate(0)));
    }
  }

  @Override
  public void close() throws IOException {
    threads.shutdownNow();
    server.close();
  }
}
