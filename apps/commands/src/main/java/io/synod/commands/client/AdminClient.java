package io.synod.commands.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.message.KnownError;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.IoErrors;
import io.synod.security.Keys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The command line's client for the admin port. All methods block unless they say otherwise. They
 * fail with one sentence that names the address; the cause is an IOException if no answer came.
 */
public final class AdminClient {
  /** The usual time limits: for what a node knows, and for what its log must decide. */
  public static final Duration SHOW = Duration.ofSeconds(10);
  public static final Duration CHANGE = Duration.ofMinutes(2);
  private static final int OK = 200;
  private static final int CONFLICT = 409;
  private static final Duration CONNECT = Duration.ofSeconds(5);
  /** A node that says nothing for this time is taken to be frozen. */
  private static final Duration SILENCE = Duration.ofMinutes(1);
  /** The time that a living node gets to write the snapshot that it will send. */
  private static final Duration PREPARATION = Duration.ofHours(1);
  private static final int PROBES_PER_SILENCE = 12;

  /** The variable that also gives the token to a node. */
  private static final String TOKEN = "SYNOD_ADMIN_TOKEN";

  private final PeerAddress server;
  private final String scheme;
  private final HttpClient http;

  private AdminClient(PeerAddress server, Optional<Keys> keys) {
    this.server = server;
    this.scheme = keys.isPresent() ? "https://" : "http://";
    HttpClient.Builder builder = HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT);
    keys.ifPresent(own -> builder.sslContext(own.context()));
    this.http = builder.build();
  }

  /** A client for the admin port of a node without certificates, as given by {@code --server}. */
  public static AdminClient of(String hostPort) {
    return of(hostPort, Optional.empty());
  }

  /** A client for the admin port of a node with certificates, and its own certificate. */
  public static AdminClient of(String hostPort, Path keys) {
    try {
      return of(hostPort, Optional.of(Keys.open(keys)));
    } catch (IOException e) {
      throw CommandFailedException.usage("--keys: " + e.getMessage(), e);
    }
  }

  private static AdminClient of(String hostPort, Optional<Keys> keys) {
    try {
      PeerAddress server = PeerAddress.parse(hostPort);
      URI.create("http://" + server + "/");
      return new AdminClient(server, keys);
    } catch (IllegalArgumentException e) {
      throw CommandFailedException.usage("--server: " + e.getMessage()
          + "; give the admin port of a node (synod.admin.listen), such as 127.0.0.1:8371", e);
    }
  }

  /** Sends a GET request. */
  public JsonNode get(String path, Duration timeLimit) {
    return answer(send(request(path, timeLimit).GET()), timeLimit);
  }

  /** The same for a question to which 409 is an answer, too. */
  public JsonNode ask(String path, Duration timeLimit) {
    return answer(send(request(path, timeLimit).GET(), Set.of(OK, CONFLICT)), timeLimit);
  }

  /** Sends a POST request without a body. */
  public JsonNode post(String path, Duration timeLimit) {
    return post(path, new byte[0], timeLimit);
  }

  /** Sends a POST request with JSON. */
  public JsonNode post(String path, byte[] json, Duration timeLimit) {
    return answer(postLater(path, json, timeLimit), timeLimit);
  }

  /** As {@link #post(String, Duration)} for long work: fails early if the node is frozen. */
  public JsonNode postWhileAlive(String path, Duration timeLimit) {
    return whileAlive(postLater(path, new byte[0], timeLimit), SILENCE);
  }

  /**
   * Sends a POST request without a body, and copies the answer. There is no limit for the time as
   * long as bytes arrive. Returns their number.
   */
  public long download(String path, OutputStream to) throws IOException {
    return download(path, to, SILENCE);
  }

  long download(String path, OutputStream to, Duration silence) throws IOException {
    HttpRequest request = request(path, PREPARATION).header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.noBody()).build();
    HttpResponse<Flow.Publisher<List<ByteBuffer>>> response =
        whileAlive(http.sendAsync(request, HttpResponse.BodyHandlers.ofPublisher()), silence);
    try {
      if (response.statusCode() != OK) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        Download.copy(response.body(), body, silence);
        throw refusal(PlainJson.MAPPER.readTree(body.toByteArray()));
      }
      return Download.copy(response.body(), to, silence);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CommandFailedException.failed("interrupted while waiting for " + server, e);
    }
  }

  /** Sends a POST request with these bytes. Fails early if the server is frozen. */
  public JsonNode upload(String path, Supplier<InputStream> content) {
    return whileAlive(send(request(path).header("Content-Type", "application/octet-stream")
        .POST(HttpRequest.BodyPublishers.ofInputStream(content))), SILENCE);
  }

  /** Waits for an answer as long as the node says that it lives. */
  private <T> T whileAlive(CompletableFuture<T> answer, Duration silence) {
    AtomicLong heard = new AtomicLong(System.nanoTime());
    while (System.nanoTime() - heard.get() < silence.toNanos()) {
      Optional<T> arrived = within(answer, silence.dividedBy(PROBES_PER_SILENCE));
      if (arrived.isPresent()) {
        return arrived.get();
      }
      send(request("/live", silence).GET()).thenRun(() -> heard.set(System.nanoTime()));
    }
    answer.cancel(true);
    throw failure(new IOException("no sign of life for " + silence.toSeconds() + " s"));
  }

  /** Sends a POST request with JSON and does not block; {@link #within} waits for the answer. */
  public CompletableFuture<JsonNode> postLater(String path, byte[] json, Duration timeLimit) {
    return send(request(path, timeLimit).header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofByteArray(json)));
  }

  /** The answer, if it arrives in this time. Fails like {@link #post(String, Duration)}. */
  public <T> Optional<T> within(CompletableFuture<T> answer, Duration time) {
    try {
      return Optional.of(answer.get(time.toNanos(), TimeUnit.NANOSECONDS));
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw CommandFailedException.failed("interrupted while waiting for " + server, e);
    } catch (ExecutionException e) {
      throw failure(e.getCause());
    }
  }

  private JsonNode answer(CompletableFuture<JsonNode> answer, Duration timeLimit) {
    // The time-out of the request ends first, and closes the connection.
    return within(answer, timeLimit.plus(CONNECT)).orElseThrow(() ->
        failure(new IOException("no answer within " + timeLimit.toSeconds() + " s")));
  }

  private HttpRequest.Builder request(String path, Duration timeLimit) {
    return request(path).timeout(timeLimit);
  }

  private HttpRequest.Builder request(String path) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(scheme + resolved() + path));
    String token = System.getenv(TOKEN);
    return token == null ? request : request.header("Authorization", "Bearer " + token);
  }

  /**
   * The address with an IP address instead of the name, because the port accepts IP addresses in
   * the header Host whatever the names of the machine are. Unchanged if the name is unknown.
   */
  private String resolved() {
    try {
      InetAddress address = InetAddress.getByName(server.host());
      return address instanceof Inet4Address
          ? address.getHostAddress() + ":" + server.port() : server.toString();
    } catch (UnknownHostException e) {
      return server.toString(); // the request will fail and report it
    }
  }

  private CompletableFuture<JsonNode> send(HttpRequest.Builder request) {
    return send(request, Set.of(OK));
  }

  private CompletableFuture<JsonNode> send(HttpRequest.Builder request, Set<Integer> answers) {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray())
        .thenApply(response -> read(response, answers));
  }

  private JsonNode read(HttpResponse<byte[]> response, Set<Integer> answers) {
    try {
      JsonNode body = PlainJson.MAPPER.readTree(response.body());
      if (!answers.contains(response.statusCode())) {
        throw refusal(body);
      }
      return body;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private CommandFailedException refusal(JsonNode body) {
    String why = body.path("error").asText(body.toString());
    return CommandFailedException.refused(server + ": " + why
        + (KnownError.of(why) == KnownError.UNKNOWN_CHANGE
            ? ". This node runs an earlier release: upgrade it, or ask another node" : ""),
        body.path("refusal").textValue());
  }

  private CommandFailedException failure(Throwable thrown) {
    Throwable cause = thrown;
    while ((cause instanceof CompletionException || cause instanceof UncheckedIOException)
        && cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (cause instanceof CommandFailedException failed) {
      return failed;
    }
    return CommandFailedException.failed("no answer from the admin port " + server + ": "
        + IoErrors.reason(cause) + "; is the node running, and is this its synod.admin.listen?"
        + (scheme.equals("http://") ? " If it has certificates, add --keys"
            : " If it has no certificates, leave out --keys"), cause);
  }
}
