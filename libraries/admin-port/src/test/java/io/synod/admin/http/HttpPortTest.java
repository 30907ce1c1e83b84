package io.synod.admin.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A port for two connections. */
class HttpPortTest {
  private final CompletableFuture<AdminResponse> slow = new CompletableFuture<>();
  private final Semaphore begun = new Semaphore(0);
  private final List<Socket> sockets = new ArrayList<>();
  private HttpPort port;
  private int number;

  @BeforeEach
  void start() throws IOException {
    HttpRoutes routes = new HttpRoutes()
        .get("/ready", request -> CompletableFuture.completedFuture(AdminResponse.ok(Map.of())))
        .get("/slow", request -> {
          begun.release();
          return slow;
        });
    port = new HttpPort(routes, Settings.DEFAULTS.with(AdminSettings.MAX_CONNECTIONS, 2));
    number = port.start(new PeerAddress("127.0.0.1", 0));
  }

  @AfterEach
  void stop() throws IOException {
    port.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket("127.0.0.1", number);
    sockets.add(socket);
    socket.setSoTimeout(60_000);
    return socket;
  }

  private Socket get(String path) throws IOException {
    Socket socket = connect();
    socket.getOutputStream().write(
        ("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(StandardCharsets.UTF_8));
    return socket;
  }

  private Socket beginSlowRequest() throws Exception {
    Socket socket = get("/slow");
    assertThat(begun.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
    return socket;
  }

  private static String answer(Socket socket) throws IOException {
    return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  @Test
  void idleConnectionsKeepOutNoProbeAndEndNoRequest() throws Exception {
    Socket waiting = beginSlowRequest();
    for (int i = 0; i < 5; i++) {
      connect();
    }

    assertThat(answer(get("/ready"))).startsWith("HTTP/1.1 200");
    slow.complete(AdminResponse.ok(Map.of()));
    assertThat(answer(waiting)).startsWith("HTTP/1.1 200");
  }

  @Test
  void oneRequestTooManyLearnsTheLimit() throws Exception {
    beginSlowRequest();
    beginSlowRequest();

    assertThat(answer(get("/ready"))).startsWith("HTTP/1.1 503").contains("max-connections");
  }
}
