package io.synod.examples.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.host.KeyHash;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;

@Tag("slow")
class WalletServiceTest {
  private final HttpClient http = HttpClient.newHttpClient();
  private String port;

  private CompletableFuture<String> ask(String method, String path) {
    return http.sendAsync(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .method(method, HttpRequest.BodyPublishers.noBody()).build(),
        HttpResponse.BodyHandlers.ofString()).thenApply(got -> got.statusCode() + " " + got.body());
  }

  @Test
  void aTransferShowsInTheCacheTheWatchAndTheFeed(@TempDir Path directory) {
    try (var application = SpringApplication.run(WalletService.class, "--server.port=0",
        "--synod.node=h1", "--synod.members=h1@127.0.0.1:1", "--synod.transport=local",
        "--synod.data=" + directory)) {
      port = application.getEnvironment().getProperty("local.server.port");
      assertThat(ask("POST", "/init").join()).startsWith("200");
      assertThat(ask("POST", "/deposit?account=ann&amount=100").join()).isEqualTo("200 100");
      assertThat(ask("GET", "/balance?account=bob").join()).isEqualTo("200 0");
      CompletableFuture<String> watch = ask("GET", "/watch?account=bob&known=0");
      String transfer = "/transfer?from=ann&to=bob&note=rent&amount=";

      assertThat(ask("POST", transfer + 30).join()).isEqualTo("200 70");
      assertThat(ask("POST", transfer + 71).join()).startsWith("422").contains("ann has 70");
      assertThat(ask("POST", transfer + -1).join()).startsWith("400");

      assertThat(watch.join()).isEqualTo("200 30");
      assertThat(ask("GET", "/balance?account=bob").join()).isEqualTo("200 30");
      assertThat(ask("GET", "/total").join()).isEqualTo("200 100");
      assertThat(ask("GET", "/bookings?shard=" + new KeyHash(Wallets.GROUPS).groupOf("bob")).join())
          .contains("rent");
    }
  }
}
