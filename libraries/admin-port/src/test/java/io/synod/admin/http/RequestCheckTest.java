package io.synod.admin.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import io.synod.api.transport.PeerAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestCheckTest {
  private final RequestCheck check = new RequestCheck(
      new PeerAddress("node1.example", 8371), List.of("admin.example", " Proxy.example"), false);

  /** The status of the rejection, or 0; headers are written as {@code name=value}. */
  private int rejected(HttpMethod method, String target, String... headers) {
    HttpRequest request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, method, target);
    for (String header : headers) {
      String[] parts = header.split("=", 2);
      request.headers().add(parts[0], parts[1]);
    }
    return check.rejected(request).map(response -> response.status().code()).orElse(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"127.0.0.1:8371", "localhost:8371", "LOCALHOST", "localhost.:1",
      "10.1.2.3:80", "[::1]:8371", "[2001:db8::7]", "node1.example:8371", "Node1.Example.",
      "admin.example", "proxy.example:443"})
  void theNamesAndAddressesOfTheNodeAreAccepted(String host) {
    assertThat(rejected(HttpMethod.GET, "/members", "Host=" + host)).isZero();
  }

  @ParameterizedTest
  @CsvSource({"evil.example:8371, 403", "localhost.evil.example, 403", "evil.localhost, 403",
      "127.0.0.1.evil.example, 403", "1.2.3.4.5, 403", "2130706433, 403", "'', 400", "':8371', 400",
      "user@127.0.0.1, 400", "127.0.0.1:8371:1, 400", "'127.0.0.1, evil.example', 400",
      "'[::1', 400", "[evil.example], 403", "127.0.0.1/evil, 400", "localhost:99999999, 400"})
  void aForeignHostIsRejected(String host, int status) {
    assertThat(rejected(HttpMethod.GET, "/members", "Host=" + host)).isEqualTo(status);
    assertThat(rejected(HttpMethod.GET, "/live", "Host=" + host)).as("a probe").isZero();
    assertThat(rejected(HttpMethod.GET, "/ready?x=1", "Host=" + host)).as("a probe").isZero();
  }

  @Test
  void oneHostMustBeGiven() {
    assertThat(rejected(HttpMethod.GET, "/status")).isEqualTo(400);
    assertThat(rejected(HttpMethod.GET, "/status", "Host=localhost", "Host=evil.example"))
        .isEqualTo(400);
    assertThat(rejected(HttpMethod.GET, "http://localhost/status", "Host=localhost"))
        .as("absolute form").isEqualTo(400);
  }

  @ParameterizedTest
  @CsvSource({"localhost:8371, http://localhost:8371, 0", "localhost, http://localhost:80, 0",
      "localhost:8371, HTTP://LocalHost:8371, 0", "[::1]:8371, http://[::1]:8371, 0",
      "admin.example, https://admin.example, 0", "localhost:8371, null, 403",
      "localhost:8371, '', 403", "localhost:8371, http://evil.example:8371, 403",
      "localhost:8371, http://localhost:3000, 403", "localhost:8371, http://127.0.0.1:8371, 403",
      "localhost:8371, http://localhost, 403", "localhost:8371, file://localhost:8371, 403",
      "localhost:8371, 'http://localhost:8371 http://evil.example', 403"})
  void anOriginMustNameTheSameHostAndPort(String host, String origin, int status) {
    assertThat(rejected(HttpMethod.GET, "/members", "Host=" + host, "Origin=" + origin))
        .isEqualTo(status);
  }

  @Test
  void requestsOfOtherSitesAreRejected() {
    assertThat(rejected(HttpMethod.GET, "/members", "Host=localhost", "Sec-Fetch-Site=none"))
        .isZero();
    for (String site : List.of("cross-site", "same-site")) {
      assertThat(rejected(HttpMethod.GET, "/members", "Host=localhost", "Sec-Fetch-Site=" + site))
          .isEqualTo(403);
    }
  }

  @ParameterizedTest
  @CsvSource({"GET, navigate, document, 0", "GET, navigate, iframe, 403",
      "GET, no-cors, script, 403", "GET, cors, empty, 403", "POST, navigate, document, 403"})
  void otherSitesMayOnlyLinkToThePage(
      String method, String mode, String destination, int status) {
    assertThat(rejected(HttpMethod.valueOf(method), "/", "Host=localhost",
        "Content-Type=application/json", "Sec-Fetch-Site=cross-site", "Sec-Fetch-Mode=" + mode,
        "Sec-Fetch-Dest=" + destination)).isEqualTo(status);
    assertThat(rejected(HttpMethod.valueOf(method), "/", "Host=evil.example",
        "Sec-Fetch-Mode=" + mode, "Sec-Fetch-Dest=" + destination)).isEqualTo(403);
  }

  @ParameterizedTest
  @CsvSource({"application/json, 0", "Application/JSON; charset=utf-8, 0", "'', 415",
      "text/plain, 415", "text/plain;application/json, 415", "multipart/form-data, 415",
      "application/x-www-form-urlencoded, 415", "application/jsonp, 415"})
  void aPostMustHaveTheContentTypeOfJson(String type, int status) {
    for (String path : List.of("/members", "/leader?to=n2", "/snapshot", "/not-yet-there")) {
      assertThat(rejected(HttpMethod.POST, path, "Host=localhost", "Content-Type=" + type))
          .isEqualTo(status);
    }
    assertThat(rejected(HttpMethod.POST, "/snapshot", "Host=localhost")).isEqualTo(415);
  }
}
