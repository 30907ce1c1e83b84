package io.synod.storage.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.passive.ConditionalStore;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import io.synod.testkit.cluster.FreePorts;
import io.synod.testkit.contracts.ConditionalStoreContract;
import io.synod.testkit.servers.S3Server;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Objects at a real server. */
@Tag("slow")
class S3StoreTest extends ConditionalStoreContract {
  private static final AtomicInteger TESTS = new AtomicInteger();
  private static S3Server server;

  private final URI address = URI.create("s3://orders/store" + TESTS.incrementAndGet());

  @BeforeAll
  static void start() throws Exception {
    server = new S3Server(0);
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
  }

  @Override
  protected ConditionalStore open() throws StorageException {
    return S3Store.connect(address, S3Clients.of(server));
  }

  @Test
  void aMissingBucketIsAnErrorAndNotAnEmptyStore() throws Exception {
    try (ConditionalStore store =
        S3Store.connect(URI.create("s3://nowhere/acceptor"), S3Clients.of(server))) {
      assertThatThrownBy(() -> store.read("value")).isInstanceOf(StorageException.class)
          .hasMessageContaining("s3://nowhere/acceptor").hasMessageContaining("bucket");
    }
  }

  /** Otherwise the log would have each repetition of a failure. */
  @Test
  void theMessageOfAFailureHasNoIdOfItsRequest() throws Exception {
    try (ConditionalStore store =
        S3Store.connect(URI.create("s3://nowhere/acceptor"), S3Clients.of(server))) {
      assertThatThrownBy(() -> store.read("value")).hasMessageContaining("NoSuchBucket")
          .hasMessageEndingWith("status 404");
    }
  }

  @Test
  void aRequestThatTheServiceRefusesBecauseItIsBusyIsRepeated() throws Exception {
    try (ConditionalStore store = open()) {
      server.refuse(2);
      int before = server.writes();
      assertThat(store.create("value", new byte[1])).isPresent();
      assertThat(server.writes() - before).isEqualTo(3);
    }
  }

  @Test
  void aRequestThatHangsIsRepeated() throws Exception {
    Settings settings = S3Clients.of(server).with(S3Plugin.TIMEOUT, Duration.ofSeconds(9));
    try (ConditionalStore store = S3Store.connect(address, settings)) {
      int before = server.writes();
      server.hang(1);
      assertThat(store.create("value", new byte[1])).isPresent();
      assertThat(server.writes() - before).isEqualTo(2);
    }
  }

  @Test
  void aLongWriteThatHangsFails() throws Exception {
    Settings settings = S3Clients.of(server).with(S3Plugin.TIMEOUT, Duration.ofMillis(200));
    try (S3Server hanging = new S3Server(0); ConditionalStore store =
        S3Store.connect(address, settings.with(S3Plugin.ENDPOINT, hanging.endpoint()))) {
      hanging.hang(1);
      assertThatThrownBy(() -> store.create("value", new byte[20_000]))
          .isInstanceOf(StorageException.class).hasMessageContaining("timeout");
    }
  }

  @Test
  void aServiceThatCannotBeReachedFailsAndItsMessageHasNoSecret() throws Exception {
    String closed = "http://127.0.0.1:" + FreePorts.one();
    Settings settings = S3Clients.of(server).with(S3Plugin.ENDPOINT, closed)
        .with(S3Plugin.TIMEOUT, Duration.ofMillis(500));
    try (ConditionalStore store = S3Store.connect(address, settings)) {
      assertThatThrownBy(() -> store.read("value")).isInstanceOf(StorageException.class)
          .satisfies(e -> assertThat(e.toString() + e.getCause()).doesNotContain(S3Server.SECRET));
    }
  }
}
