package io.synod.storage.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.passive.ConditionalStore;
import io.synod.api.plugin.Settings;
import io.synod.api.storage.StorageException;
import io.synod.testkit.servers.StallingServer;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class EtcdTimeoutTest {
  @Test
  @Timeout(60)
  void anAnswerThatStopsInTheMiddleIsAFailure() throws Exception {
    try (StallingServer server = new StallingServer();
        ConditionalStore store = new EtcdStore(URI.create("etcd://orders"), Settings.DEFAULTS
            .with(EtcdPlugin.ENDPOINTS, server.endpoint())
            .with(EtcdPlugin.TIMEOUT, Duration.ofMillis(500)))) {
      assertThatThrownBy(() -> store.read("value")).isInstanceOf(StorageException.class)
          .hasMessageContaining("no complete answer within 500 ms");
      assertThat(server.isLeft()).as("the connection is closed").isTrue();
    }
  }

  @Test
  void closingEndsTheThreadsOfTheStore() throws Exception {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    ConditionalStore store = new EtcdStore(URI.create("etcd://orders"),
        Settings.DEFAULTS.with(EtcdPlugin.ENDPOINTS, "http://127.0.0.1:1"));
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
