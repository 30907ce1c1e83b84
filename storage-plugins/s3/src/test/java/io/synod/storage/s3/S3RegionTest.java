package io.synod.storage.s3;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.synod.api.passive.ConditionalStore;
import io.synod.api.plugin.Settings;
import io.synod.testkit.servers.S3Server;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The region in the signature of requests to another service than Amazon S3. */
class S3RegionTest {
  /** The client reads this property and {@code AWS_REGION} in one step. */
  private static final String ENVIRONMENT = "aws.region";
  private static final String PROFILES = "aws.configFile";

  @AfterEach
  void clear() {
    System.clearProperty(ENVIRONMENT);
    System.clearProperty(PROFILES);
  }

  @Test
  void theKeyComesBeforeTheEnvironmentAndThatBeforeTheProfile(@TempDir Path directory)
      throws Exception {
    System.setProperty(PROFILES, Files.writeString(
        directory.resolve("config"), "[default]\nregion = of-profile\n").toString());
    if (System.getenv("AWS_REGION") == null && System.getenv("AWS_PROFILE") == null) {
      assertThat(signature("")).contains("/of-profile/s3/");
    }
    System.setProperty(ENVIRONMENT, "of-environment");
    assertThat(signature("")).contains("/of-environment/s3/");
    assertThat(signature("of-key")).contains("/of-key/s3/");
  }

  private static String signature(String region) throws Exception {
    AtomicReference<String> signature = new AtomicReference<>();
    HttpServer service =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    service.createContext("/", request -> {
      signature.set(request.getRequestHeaders().getFirst("Authorization"));
      request.sendResponseHeaders(412, -1);
      request.close();
    });
    service.start();
    S3Server.login();
    try (ConditionalStore store = S3Store.connect(URI.create("s3://orders/w"), Settings.DEFAULTS
        .with(S3Plugin.ENDPOINT, "http://127.0.0.1:" + service.getAddress().getPort())
        .with(S3Plugin.REGION, region).with(S3Plugin.TIMEOUT, Duration.ofMinutes(1)))) {
      assertThat(store.create("value", new byte[0])).isEmpty();
      return signature.get();
    } finally {
      service.stop(0);
    }
  }
}
