package io.synod.storage.etcd;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.api.passive.ConditionalStore.VersionedValue;
import io.synod.api.passive.ServiceUrl;
import io.synod.api.passive.TimedRequest;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;

/** The JSON gateway of a member. */
record JsonApi(HttpClient http, String endpoint, Duration timeout) implements EtcdApi {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_REASON = 300;

  /** If etcd has users, its gateway refuses every client certificate with a common name. */
  static final class CertificateRefused extends IOException {
    private static final long serialVersionUID = 1L;
  }

  @Override
  public String authenticate(String user, String password) throws IOException {
    return post("", "auth/authenticate",
        JSON.createObjectNode().put("name", user).put("password", password)).path("token").asText();
  }

  @Override
  public Optional<VersionedValue> get(String token, byte[] key) throws IOException {
    JsonNode found =
        post(token, "kv/range", JSON.createObjectNode().put("key", key)).path("kvs").path(0);
    byte[] value = found.path("value").binaryValue(); // An empty value is left out.
    return found.isMissingNode() ? Optional.empty() : Optional.of(new VersionedValue(
        found.path("mod_revision").asText(), value == null ? new byte[0] : value));
  }

  @Override
  public Optional<String> putIf(String token, byte[] key, long revision, byte[] value)
      throws IOException {
    ObjectNode change = JSON.createObjectNode();
    change.putArray("compare").addObject().put("key", key).put("target", "MOD")
        .put("mod_revision", Long.toString(revision));
    change.putArray("success").addObject().putObject("request_put")
        .put("key", key).put("value", value);
    JsonNode answer = post(token, "kv/txn", change);
    return answer.path("succeeded").asBoolean()
        ? Optional.of(answer.path("header").path("revision").asText()) : Optional.empty();
  }

  private JsonNode post(String token, String method, ObjectNode body) throws IOException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(ServiceUrl.resolve(endpoint, "/v3/" + method))
            .version(HttpClient.Version.HTTP_1_1)
            .POST(HttpRequest.BodyPublishers.ofByteArray(JSON.writeValueAsBytes(body)));
    if (!token.isEmpty()) {
      request.header("Authorization", token);
    }
    HttpResponse<byte[]> answer = send(request.build());
    if (answer.statusCode() != 200) {
      throw failure(answer.statusCode(), new String(answer.body(), StandardCharsets.UTF_8));
    }
    JsonNode result = JSON.readTree(answer.body());
    if (!result.isObject()) {
      throw new IOException("the answer is not one of etcd");
    }
    return result;
  }

  private HttpResponse<byte[]> send(HttpRequest request) throws IOException {
    try {
      return TimedRequest.sendUntilSilent(http, request, timeout);
    } catch (IOException e) {
      // With -ea, the client of the JDK fails at the trailers that etcd sends after an error.
      throw e.getCause() instanceof AssertionError ? new Refusal("an error", "") : e;
    }
  }

  private static IOException failure(int status, String body) {
    if (status == 400 && body.contains("CommonName")) {
      return new CertificateRefused();
    }
    String reason =
        body.substring(0, Math.min(body.length(), MAX_REASON)).replaceAll("\\s+", " ").strip();
    // Some releases report an outdated token with status 500.
    return status / 100 == 4 || status == 500 ? new Refusal("status " + status, reason)
        : new IOException(("status " + status + " " + reason).strip());
  }
}
