package io.synod.storage.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.passive.ConditionalStore;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import io.synod.testkit.servers.StallingServer;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class KubernetesTimeoutTest {
  @TempDir
  private Path directory;

  @Test
  @Timeout(60)
  void anAnswerThatStopsInTheMiddleIsAFailure() throws Exception {
    String empty = Files.createFile(directory.resolve("empty")).toString();
    try (StallingServer server = new StallingServer();
        ConditionalStore store = new KubernetesPlugin().connect(
            URI.create("kubernetes://default/orders"), Settings.DEFAULTS
                .with(KubernetesPlugin.SERVER, server.endpoint())
                .with(KubernetesPlugin.TOKEN, empty).with(KubernetesPlugin.CA, empty)
                .with(KubernetesPlugin.TIMEOUT, Duration.ofMillis(500)))) {
      assertThatThrownBy(() -> store.read("value")).isInstanceOf(StorageException.class)
          .hasMessageContaining("no complete answer within 500 ms");
    }
  }

  @Test
  void closingEndsTheThreadsOfTheStore() throws Exception {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    String empty = Files.createFile(directory.resolve("empty")).toString();
    ConditionalStore store = new KubernetesPlugin().connect(URI.create("kubernetes://default/a"),
        Settings.DEFAULTS.with(KubernetesPlugin.SERVER, "http://127.0.0.1:1")
            .with(KubernetesPlugin.TOKEN, empty).with(KubernetesPlugin.CA, empty));
    List<Thread> own = Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !before.contains(thread) && thread.getName().startsWith("HttpClient"))
        .toList();
    store.close();

    assertThat(own).isNotEmpty();
    for (Thread thread : own) {
      thread.join(TimeUnit.MINUTES.toMillis(1));
      assertThat(thread.isAlive()).as("%s of %s", thread, store.place()).isFalse();
    }
  }
}
