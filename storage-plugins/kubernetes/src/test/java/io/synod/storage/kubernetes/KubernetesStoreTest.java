package io.synod.storage.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.passive.ConditionalStore;
import io.synod.api.passive.PassiveAcceptorStore;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import io.synod.codec.KryoCodec;
import io.synod.testkit.contracts.ConditionalStoreContract;
import io.synod.testkit.servers.KubernetesServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ConfigMaps of a real API server. */
@Tag("slow")
class KubernetesStoreTest extends ConditionalStoreContract {
  private static final AtomicInteger TESTS = new AtomicInteger();
  @TempDir
  private static Path directory;
  private static KubernetesServer server;

  private final URI address =
      URI.create("kubernetes://default/store" + TESTS.incrementAndGet());

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(KubernetesServer.installed(), "etcd and kube-apiserver are not on the PATH");
    server = KubernetesServer.start(directory, KubernetesStoreTest::isReady);
  }

  private static Settings settings(KubernetesServer.Access access) {
    return Settings.DEFAULTS.with(KubernetesPlugin.SERVER, access.url())
        .with(KubernetesPlugin.TOKEN, access.token().toString())
        .with(KubernetesPlugin.CA, access.certificate().toString())
        .with(KubernetesPlugin.TIMEOUT, Duration.ofMinutes(1));
  }

  private static boolean isReady(KubernetesServer.Access access) {
    try {
      return new KubernetesPlugin()
          .connect(URI.create("kubernetes://default/ready"), settings(access))
          .create("value", new byte[1]).isPresent();
    } catch (IOException e) {
      return false; // it is starting
    }
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @Override
  protected ConditionalStore open() throws StorageException {
    return new KubernetesPlugin().connect(address, settings(server.access()));
  }

  @Test
  void theLargestValueIsAccepted() throws Exception {
    try (ConditionalStore store = open()) {
      assertThat(store.create("value", new byte[(int) store.maxBytes()])).isPresent();
      assertThat(store.read("value").orElseThrow().bytes()).hasSize((int) store.maxBytes());
    }
  }

  @Test
  void aProcessMayHaveANameThatAConfigMapMustNotHave() throws Exception {
    try (PassiveAcceptorStore acceptor = new KubernetesPlugin().open(address,
        new Plugins.PassiveClient("c", NodeId.of("N_1"), NodeId.of("w"), new Incarnation(1)),
        new KryoCodec(), settings(server.access()), task -> new Thread(task).start())) {
      assertThat(acceptor.incarnation()).isEqualTo(new Incarnation(1));
      acceptor.note().orElseThrow().write(new byte[] {7});
      assertThat(acceptor.note().orElseThrow().read().orElseThrow()).containsExactly(7);
    }
  }

  /** As another client of the cluster sees the ConfigMaps. */
  private ConfigMaps others() throws StorageException {
    return new ConfigMaps(
        address, server.access().url(), settings(server.access()), new Throttle());
  }

  private String nameOf(String value) {
    return address.getPath().substring(1) + "-" + value;
  }

  @Test
  void anEmptyConfigMapHasNoValueAndKeepsEverythingElseWhenItGetsOne() throws Exception {
    ObjectNode deployed = others().create((ObjectNode) new ObjectMapper().readTree("""
        {"metadata": {"name": "%s", "labels": {"app": "orders"}, "annotations": {"a": "b"},
            "finalizers": ["example.com/keep"]}, "data": {"readme": "text"}}
        """.formatted(nameOf("value")))).orElseThrow();
    try (ConditionalStore store = open(); ConditionalStore second = open()) {
      assertThat(store.read("value")).isEmpty();
      String first = store.create("value", new byte[] {1}).orElseThrow();
      assertThat(second.create("value", new byte[] {2})).isEmpty();
      String next = store.replace("value", first, new byte[] {3}).orElseThrow();
      assertThat(second.replace("value", next, new byte[] {4})).isPresent();
      assertThat(store.read("value").orElseThrow().bytes()).containsExactly(4);
    }
    ObjectNode now = others().get(nameOf("value")).orElseThrow();
    for (String part : List.of(
        "/metadata/labels", "/metadata/annotations", "/metadata/finalizers", "/data")) {
      assertThat(now.at(part)).as(part).isNotEmpty().isEqualTo(deployed.at(part));
    }
  }

  @Test
  void aLabelThatIsAddedBetweenTwoWritesOfANoteStaysAndDoesNotDisturb() throws Exception {
    try (PassiveAcceptorStore acceptor = new KubernetesPlugin().open(address,
        new Plugins.PassiveClient("c", NodeId.of("n1"), NodeId.of("w"), new Incarnation(1)),
        new KryoCodec(), settings(server.access()))) {
      acceptor.note().orElseThrow().write(new byte[] {1});
      ObjectNode labelled = others().get(nameOf("note-n1")).orElseThrow();
      labelled.withObject("/metadata/labels").put("app", "orders");
      assertThat(others().update(nameOf("note-n1"), labelled)).isPresent();

      acceptor.note().orElseThrow().write(new byte[] {2});
      assertThat(acceptor.note().orElseThrow().read().orElseThrow()).containsExactly(2);
    }
    assertThat(others().get(nameOf("note-n1")).orElseThrow().at("/metadata/labels/app").asText())
        .isEqualTo("orders");
  }

  @Test
  void aWrongTokenIsAnErrorThatDoesNotRepeatIt() throws Exception {
    Path token = Files.writeString(directory.resolve("wrong"), "secret");
    try (ConditionalStore store = new KubernetesPlugin().connect(
        address, settings(server.access()).with(KubernetesPlugin.TOKEN, token.toString()))) {
      assertThatThrownBy(() -> store.read("value")).isInstanceOf(StorageException.class)
          .hasMessageContaining("Unauthorized").hasMessageNotContaining("secret");
    }
  }

  @Test
  void aMissingNamespaceIsAnErrorWhenAValueIsCreated() throws Exception {
    try (ConditionalStore store = new KubernetesPlugin().connect(
        URI.create("kubernetes://nowhere/store"), settings(server.access()))) {
      assertThatThrownBy(() -> store.create("value", new byte[1]))
          .isInstanceOf(StorageException.class).hasMessageContaining("nowhere");
    }
  }
}
