package io.synod.storage.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.api.passive.ServiceUrl;
import io.synod.api.passive.TimedRequest;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The requests for the ConfigMaps of the namespace of an address. All of them block. */
final class ConfigMaps {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final byte[] BYTE_ORDER_MARK = "\ufeff".getBytes(StandardCharsets.UTF_8);
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int MAX_REASON = 500;

  private final HttpClient http;
  private final URI address;
  private final String server;
  private final Path tokenFile;
  private final Duration timeout;
  private final Throttle throttle;

  /** Sends no request yet. {@code server} is a valid URL. */
  ConfigMaps(URI address, String server, Settings settings, Throttle throttle)
      throws StorageException {
    this.address = address;
    this.server = server;
    this.tokenFile = Path.of(settings.get(KubernetesPlugin.TOKEN));
    this.timeout = settings.get(KubernetesPlugin.TIMEOUT);
    this.throttle = throttle;
    this.http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(timeout)
        .sslContext(trusting(Path.of(settings.get(KubernetesPlugin.CA)))).build();
  }

  private static SSLContext trusting(Path authorities) throws StorageException {
    try (InputStream in = new BufferedInputStream(Files.newInputStream(authorities))) {
      in.mark(BYTE_ORDER_MARK.length);
      if (!Arrays.equals(in.readNBytes(BYTE_ORDER_MARK.length), BYTE_ORDER_MARK)) {
        in.reset();
      }
      KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
      trusted.load(null, null);
      for (Certificate ca : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        trusted.setCertificateEntry("ca" + trusted.size(), ca);
      }
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(trusted);
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, trust.getTrustManagers(), null);
      return tls;
    } catch (IOException | GeneralSecurityException e) {
      throw new StorageException("cannot use the certificates in " + authorities + ": " + e, e);
    }
  }

  void close() {
    TimedRequest.close(http);
  }

  /** Empty if there is none. */
  Optional<ObjectNode> get(String name) throws StorageException {
    return send("GET", "/" + name, "", NOT_FOUND);
  }

  /** Returns the stored ConfigMap; empty if there is one of its name. */
  Optional<ObjectNode> create(ObjectNode configMap) throws StorageException {
    return send("POST", "", configMap.toString(), CONFLICT);
  }

  /** Returns the stored ConfigMap; empty if its resource version is not the current one. */
  Optional<ObjectNode> update(String name, ObjectNode configMap) throws StorageException {
    return send("PUT", "/" + name, configMap.toString(), NOT_FOUND, CONFLICT);
  }

  static String version(JsonNode configMap) {
    return configMap.path("metadata").path("resourceVersion").asText();
  }

  /** Returns the answer, or empty if the status is one of {@code refusals}. */
  private Optional<ObjectNode> send(String method, String path, String body, Integer... refusals)
      throws StorageException {
    HttpResponse<byte[]> answer = patiently(HttpRequest.newBuilder(ServiceUrl.resolve(server,
            "/api/v1/namespaces/" + address.getAuthority() + "/configmaps" + path))
        .header("Authorization", "Bearer " + token()).header("Content-Type", "application/json")
        .method(method, HttpRequest.BodyPublishers.ofString(body)).build());
    if (List.of(refusals).contains(answer.statusCode())) {
      return Optional.empty();
    }
    JsonNode json = parsed(answer.body());
    if (answer.statusCode() / 100 != 2) {
      // Filters of the server and proxies answer with plain text.
      String reason = json.path("message").asText(new String(answer.body(), StandardCharsets.UTF_8))
          .replaceAll("\\s+", " ").strip();
      throw new StorageException("Kubernetes refuses " + method + " for " + address + ": "
          + reason.substring(0, Math.min(reason.length(), MAX_REASON))
          + " (status " + answer.statusCode() + ")");
    } else if (json instanceof ObjectNode configMap && !version(json).isEmpty()) {
      return Optional.of(configMap);
    }
    throw new StorageException("the answer of " + server + " for " + address + " is not a"
        + " ConfigMap: check " + KubernetesPlugin.SERVER.key());
  }

  private static JsonNode parsed(byte[] body) {
    try {
      return JSON.readTree(body);
    } catch (IOException e) {
      return MissingNode.getInstance();
    }
  }

  /** Sends the request again when the server asks for that, as long as the time-out allows. */
  private HttpResponse<byte[]> patiently(HttpRequest request) throws StorageException {
    long deadline = System.nanoTime() + timeout.toNanos();
    try {
      while (throttle.await(deadline)) {
        HttpResponse<byte[]> answer = TimedRequest.sendUntilSilent(http, request, timeout);
        Optional<String> retryAfter = answer.headers().firstValue("Retry-After");
        if (answer.statusCode() != TOO_MANY_REQUESTS
            && (answer.statusCode() / 100 != 5 || retryAfter.isEmpty())) {
          return answer;
        }
        throttle.pause(retryAfter.orElse(""));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageException("interrupted while waiting for " + address, e);
    } catch (IOException e) {
      throw new StorageException(
          "no answer from Kubernetes at " + server + " for " + address + ": " + e, e);
    }
    throw new StorageException("Kubernetes is too busy for " + address + " (status 429 or"
        + " Retry-After), and asks to wait longer than " + KubernetesPlugin.TIMEOUT.key());
  }

  /** Kubernetes replaces the token from time to time. */
  private String token() throws StorageException {
    String token;
    try {
      token = Files.readString(tokenFile).replace("\ufeff", "").strip();
    } catch (IOException e) {
      throw new StorageException("cannot read " + KubernetesPlugin.TOKEN.key() + ": " + e, e);
    }
    if (!token.matches("\\p{Graph}*")) {
      throw new StorageException(tokenFile + " must contain the token and nothing else");
    }
    return token;
  }
}
