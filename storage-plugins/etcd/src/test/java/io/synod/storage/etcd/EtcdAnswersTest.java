package io.synod.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.passive.ConditionalStore;
import io.synod.api.plugin.Settings;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ways in which releases of etcd refuse a token. */
class EtcdAnswersTest {
  @ParameterizedTest
  @ValueSource(ints = {400, 401, 500})
  void anErrorWithTrailersRenewsTheToken(int status) throws Exception {
    String refusal = "HTTP/1.1 " + status + " No\r\nConnection: close\r\n"
        + "Transfer-Encoding: chunked\r\n\r\n"
        + "2\r\n{}\r\n0\r\nGrpc-Trailer-Content-Type: application/grpc\r\n\r\n";
    List<String> answers = List.of(token("old"), token(""), refusal, token("new"), token(""));
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ConditionalStore store = new EtcdStore(URI.create("etcd://orders"), Settings.DEFAULTS
            .with(EtcdPlugin.ENDPOINTS, "http://127.0.0.1:" + server.getLocalPort())
            .with(EtcdPlugin.USER, "orders").with(EtcdPlugin.TIMEOUT, Duration.ofMinutes(1)))) {
      FutureTask<List<String>> tokens = new FutureTask<>(() -> serve(server, answers));
      new Thread(tokens).start();

      assertThat(store.read("value")).isEmpty();
      assertThat(store.read("value")).isEmpty();

      assertThat(tokens.get()).containsExactly("old", "old", "new");
    }
  }

  private static String token(String token) {
    String body = "{\"token\": \"" + token + "\"}";
    return "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: " + body.length() + "\r\n\r\n"
        + body;
  }

  /** Returns the tokens of the requests. */
  private static List<String> serve(ServerSocket server, List<String> answers) throws IOException {
    List<String> tokens = new ArrayList<>();
    for (String answer : answers) {
      try (Socket socket = server.accept()) {
        BufferedReader in = new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
        long length = 0;
        for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
          String[] header = line.split(": ", 2);
          if (header[0].equals("Authorization")) {
            tokens.add(header[1]);
          } else if (header[0].equalsIgnoreCase("Content-Length")) {
            length = Long.parseLong(header[1]);
          }
        }
        assertThat(in.skip(length)).isEqualTo(length);
        socket.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
      }
    }
    return tokens;
  }
}
