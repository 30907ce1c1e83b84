package io.synod.server.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.admin.AdminServer;
import io.synod.admin.ServerMetrics;
import io.synod.admin.http.Json;
import io.synod.api.node.Health;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.InvalidConfigurationException;
import io.synod.runtime.config.NodeConfig;
import io.synod.server.FakeHost;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** The admin port of a {@link FakeHost}, and a client for it. */
final class HostPort implements AutoCloseable {
  final FakeHost host = new FakeHost();
  private final ServerMetrics metrics = new ServerMetrics();
  private final AdminServer server;
  private final int port;
  private final HttpClient http = HttpClient.newHttpClient();

  HostPort(Path directory, Map<String, String> more) throws IOException {
    Map<String, String> keys = new HashMap<>(Map.of("synod.node", "h1",
        "synod.members", "h1@127.0.0.1:7371", "synod.data", directory.toString(),
        "synod.admin.listen", "127.0.0.1:0"));
    keys.putAll(more);
    try {
      server = new AdminServer(host, metrics,
          NodeConfig.resolve(ConfigurationLoader.catalog(), ConfigurationInputs.of(keys)),
          () -> Health.GOOD);
      port = server.start(PeerAddress.parse(keys.get("synod.admin.listen")));
    } catch (InvalidConfigurationException e) {
      throw new IllegalArgumentException(e);
    }
  }

  String address() {
    return "127.0.0.1:" + port;
  }

  /** The headers are names and values; they replace the type JSON. */
  HttpResponse<String> send(String method, String path, String body, String... headers) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + address() + path))
        .version(HttpClient.Version.HTTP_1_1).timeout(Duration.ofSeconds(30))
        .header("Content-Type", "application/json")
        .method(method, HttpRequest.BodyPublishers.ofString(body));
    for (int i = 0; i < headers.length; i += 2) {
      request.setHeader(headers[i], headers[i + 1]);
    }
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  JsonNode get(String path) throws IOException {
    return Json.MAPPER.readTree(send("GET", path, "").body());
  }

  @Override
  public void close() {
    server.close();
    metrics.close();
  }
}
