package io.synod.integration.harness;

import io.synod.testkit.cluster.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Passes TCP connections on to a local port, until they are interrupted. */
public final class InterruptibleProxy implements AutoCloseable {
  private final ServerSocket server;
  private final int port;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private final AtomicLong carried = new AtomicLong();
  private volatile boolean interrupted;
  private volatile long bytesPerSecond;

  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  /** Listens on a free port. */
  public InterruptibleProxy(int port) throws IOException {
    this.port = port;
    this.server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    start(() -> {
      while (!server.isClosed()) {
        Socket caller = server.accept();
        start(() -> pass(caller));
      }
    });
  }

  private static void start(Task task) {
    Thread thread = new Thread(() -> {
      try {
        task.run();
      } catch (IOException | InterruptedException e) {
        // One side has closed the connection, or the test is over.
      }
    }, "gate");
    thread.setDaemon(true);
    thread.start();
  }

  private void pass(Socket caller) throws IOException, InterruptedException {
    try (caller; Socket target = new Socket(InetAddress.getLoopbackAddress(), port)) {
      open.add(caller);
      open.add(target);
      if (!interrupted) {
        start(() -> copy(target, caller));
        copy(caller, target);
      }
    } finally {
      open.remove(caller);
    }
  }

  private void copy(Socket from, Socket to) throws IOException, InterruptedException {
    try (from; to) {
      byte[] buffer = new byte[8192];
      int length = from.getInputStream().read(buffer);
      while (length >= 0) {
        long rate = bytesPerSecond;
        Wait.pause(rate == 0 ? Duration.ZERO : Duration.ofSeconds(length).dividedBy(rate));
        to.getOutputStream().write(buffer, 0, length);
        carried.addAndGet(length);
        length = from.getInputStream().read(buffer);
      }
    }
  }

  /** Limits each direction of each connection from now on; 0 for no limit. */
  public void throttle(long rate) {
    bytesPerSecond = rate;
  }

  /** The bytes of all connections since the last call. */
  public long takeCarried() {
    return carried.getAndSet(0);
  }

  /** The port for callers. */
  public int port() {
    return server.getLocalPort();
  }

  /** Closes all connections, and closes new ones at once. */
  public void interrupt() {
    interrupted = true;
    open.forEach(InterruptibleProxy::close);
    open.clear();
  }

  private static void close(Socket socket) {
    try {
      socket.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Passes new connections on again. */
  public void restore() {
    interrupted = false;
  }

  @Override
  public void close() throws IOException {
    server.close();
    interrupt();
  }
}
