package io.synod.testkit.servers;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Answers one HTTP request, but stops in the middle of the body. */
public final class StallingServer implements AutoCloseable {
  private static final long TIMEOUT_MILLIS = Duration.ofMinutes(1).toMillis();

  private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private final Thread thread = new Thread(this::answer, "stalling-server");

  /** Starts the server on a free port. */
  public StallingServer() throws IOException {
    thread.setDaemon(true);
    thread.start();
  }

  private void answer() {
    try (Socket client = server.accept()) {
      client.getOutputStream().write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{"
          .getBytes(StandardCharsets.US_ASCII));
      client.getInputStream().transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      // The client has reset the connection, or the test has ended.
    }
  }

  /** Its URL. */
  public String endpoint() {
    return "http://127.0.0.1:" + server.getLocalPort();
  }

  /** Waits until the client has closed its connection; returns false if it does not. */
  public boolean isLeft() throws InterruptedException {
    thread.join(TIMEOUT_MILLIS);
    return !thread.isAlive();
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
