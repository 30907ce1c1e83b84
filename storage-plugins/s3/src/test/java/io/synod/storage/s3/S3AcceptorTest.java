package io.synod.storage.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import io.synod.codec.KryoCodec;
import io.synod.testkit.contracts.PassiveAcceptorStoreContract;
import io.synod.testkit.servers.S3Server;
import java.net.URI;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An acceptor in a bucket of a real server. */
@Tag("slow")
class S3AcceptorTest extends PassiveAcceptorStoreContract {
  private static final AtomicInteger TESTS = new AtomicInteger();
  private static S3Server server;

  private final URI address = URI.create("s3://orders/acceptor" + TESTS.incrementAndGet());

  @BeforeAll
  static void start() throws Exception {
    server = new S3Server(0);
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
  }

  @Override
  protected Plugins.Passive plugin() {
    return new S3Plugin();
  }

  @Override
  protected URI address() {
    return address;
  }

  @Override
  protected Settings settings() {
    return S3Clients.of(server);
  }

  @Override
  protected int rounds() {
    return 20;
  }

  @Test
  void aServiceThatIgnoresConditionsIsRefused() throws Exception {
    try (S3Server careless = new S3Server(0)) {
      careless.ignoreConditions();
      assertThatThrownBy(() -> plugin().open(address(), new Plugins.PassiveClient("c",
              NodeId.of("n1"), NodeId.of("w"), new Incarnation(1)),
          new KryoCodec(), S3Clients.of(careless)))
          .isInstanceOf(StorageException.class).hasMessageContaining("ignores the condition");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"s3://bucket", "s3://key:secret@bucket/a", "s3://bucket/a?secret=b",
      "s3://Bucket/a", "s3:///a"})
  void anAddressWithoutANameOrWithCredentialsIsRefused(String address) {
    assertThat(plugin().validationError(URI.create(address)))
        .hasValueSatisfying(error -> assertThat(error).contains("expected s3://bucket/name"));
  }
}
