package io.synod.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.Plugins;
import io.synod.codec.KryoCodec;
import io.synod.runtime.Synod;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.testkit.servers.S3Server;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Opens passive acceptors whose data is in a directory. For S3, etcd and Kubernetes it is a web
 * server that keeps each object, key or ConfigMap in a file of that name, as the plugin sent it.
 * The tests of these plugins use the real services.
 */
final class Services implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  /** The version of a value that does not exist, as in etcd. */
  private static final String NONE = "0";

  private record Answer(int status, byte[] body) {
    Answer(int status, Object text) {
      this(status, text.toString().getBytes(UTF_8));
    }
  }

  private interface Service {
    Answer answer(HttpExchange request, byte[] body) throws IOException;
  }

  private final Path directory;
  private final PassivePlaces places;
  private final HttpServer http;

  Services(Path directory) throws IOException {
    this.directory = directory;
    this.places = new PassivePlaces(directory);
    this.http = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    serve("/", this::s3);
    serve("/v3/kv/", this::etcd);
    serve("/api/v1/", this::kubernetes);
    http.start();
    S3Server.login();
  }

  PassiveAcceptorStore open(URI address, Plugins.PassiveClient client) throws Exception {
    String url = "http://127.0.0.1:" + http.getAddress().getPort();
    // Without TLS, an empty file serves as the token and as the list of authorities.
    Path empty = Files.write(directory.resolve("empty"), new byte[0]);
    Map<String, String> keys = new TreeMap<>(Map.of("synod.node", "n1",
        "synod.members", Site.members("n1"), "synod.data", directory.toString(),
        "synod.s3.endpoint", url, "synod.etcd.endpoints", url, "synod.kubernetes.server", url,
        "synod.kubernetes.token-file", empty.toString(),
        "synod.kubernetes.ca-file", empty.toString()));
    for (String plugin : List.of("disk", "jdbc", "s3", "etcd", "kubernetes")) {
      keys.put("synod." + plugin + ".timeout", Site.TIMEOUT.toSeconds() + "s");
    }
    NodeConfig config = NodeConfig.resolve(
        Synod.catalog(), new ConfigurationInputs(Optional.empty(), keys, Map.of()));
    return places.redirect((Plugins.Passive) config.passives().get(address.getScheme()))
        .open(address, client, new KryoCodec(), config.settings());
  }

  private void serve(String path, Service service) {
    http.createContext(path, request -> {
      try (request) {
        Answer answer = service.answer(request, request.getRequestBody().readAllBytes());
        int length = answer.body().length;
        request.sendResponseHeaders(answer.status(), length == 0 ? -1 : length);
        request.getResponseBody().write(answer.body());
      }
    });
  }

  private Answer s3(HttpExchange request, byte[] body) throws IOException {
    Path file = file(request.getRequestURI().getPath());
    if (request.getRequestMethod().equals("PUT")) {
      Headers headers = request.getRequestHeaders();
      String condition = headers.getOrDefault("If-Match", List.of(NONE)).get(0);
      // The value is the first chunk, after a line with its signature.
      int from = new String(body, StandardCharsets.ISO_8859_1).indexOf('\n') + 1;
      int length = Integer.parseInt(headers.getFirst("x-amz-decoded-content-length"));
      if (!replace(file, condition, Arrays.copyOfRange(body, from, from + length))) {
        return new Answer(412, "<Error><Code>PreconditionFailed</Code></Error>");
      }
    } else if (!Files.exists(file)) {
      return new Answer(404, "<Error><Code>NoSuchKey</Code></Error>");
    }
    request.getResponseHeaders().set("ETag", version(file));
    return new Answer(200,
        request.getRequestMethod().equals("PUT") ? new byte[0] : Files.readAllBytes(file));
  }

  private Answer etcd(HttpExchange request, byte[] body) throws IOException {
    JsonNode asked = JSON.readTree(body);
    Path file = file(new String(asked.findValue("key").binaryValue(), UTF_8));
    ObjectNode answer = JSON.createObjectNode();
    if (request.getRequestURI().getPath().endsWith("/txn")) {
      answer.put("succeeded", replace(
          file, asked.findValue("mod_revision").asText(), asked.findValue("value").binaryValue()));
    } else if (Files.exists(file)) {
      answer.putArray("kvs").addObject().put("mod_revision", version(file))
          .put("value", Files.readAllBytes(file));
    }
    answer.putObject("header").put("revision", version(file));
    return new Answer(200, answer);
  }

  private Answer kubernetes(HttpExchange request, byte[] body) throws IOException {
    JsonNode metadata = JSON.readTree(body).path("metadata");
    Path file = file(request.getRequestURI().getPath()
        + (request.getRequestMethod().equals("POST") ? "/" + metadata.get("name").asText() : ""));
    if (body.length > 0 && !replace(file, metadata.path("resourceVersion").asText(NONE), body)) {
      return new Answer(409, "{}");
    } else if (!Files.exists(file)) {
      return new Answer(404, "{}");
    }
    JsonNode configMap = JSON.readTree(file.toFile());
    configMap.withObjectProperty("metadata").put("resourceVersion", version(file));
    return new Answer(200, configMap);
  }

  private Path file(String name) {
    return directory.resolve(URLEncoder.encode(name, UTF_8));
  }

  private static String version(Path file) throws IOException {
    if (!Files.exists(file)) {
      return NONE;
    }
    long hash = UUID.nameUUIDFromBytes(Files.readAllBytes(file)).getMostSignificantBits();
    return Long.toString(hash >>> Integer.SIZE); // a revision of etcd is a positive number
  }

  private static boolean replace(Path file, String version, byte[] value) throws IOException {
    boolean unchanged = version(file).equals(version);
    if (unchanged) {
      Files.write(file, value);
    }
    return unchanged;
  }

  @Override
  public void close() {
    http.stop(0);
    places.close();
  }
}
