package io.synod.tools.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.Host;
import io.synod.api.node.Node;
import io.synod.api.replication.StateMachine;
import io.synod.runtime.Synod;
import io.synod.testkit.cluster.FreePorts;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.StateClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard of an application, from the relocated classes and files of {@code synod-admin}. */
@EnabledIf("io.synod.tools.browser.DashboardTest#browserIsThere")
@Tag("slow")
class ApplicationDashboardTest {
  private static final Types<Till> TYPES = Types.of(1, Till.class).add(2, Pay.class);
  private static Browser browser;

  private final String admin = "127.0.0.1:" + FreePorts.one();
  @TempDir
  private Path directory;

  record Till(Map<String, Long> sums) {}

  record Pay(long amount) implements Command<Till, Long> {
    @Override
    public Long apply(Till till, Context context) {
      return till.sums.merge("all", amount, Long::sum);
    }
  }

  @BeforeAll
  static void start(@TempDir Path profile) throws Exception {
    browser = new Browser(profile);
  }

  @AfterAll
  static void close() throws Exception {
    browser.close();
  }

  private Path file() throws IOException {
    return Files.write(directory.resolve("shop.properties"), List.of("synod.node = n1",
        "synod.members = n1@127.0.0.1:" + FreePorts.one(), "synod.admin.listen = " + admin,
        "synod.data = " + directory.resolve("data")));
  }

  private static StateMachine till() {
    return new TypedStateMachine<>(TYPES, new Till(Map.of()));
  }

  private static void shows(String selector, String text) {
    await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(browser.evaluate(
        "document.querySelector('" + selector + "').innerText")).contains(text));
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void aNodeShowsItsMembersAndTheLatencyOfCommands() throws Exception {
    try (Node node = Synod.node().configuration(file()).stateMachine(till()).start();
        StateClient<Till> till = StateClient.of(TYPES, node)) {
      browser.open(URI.create("http://" + admin + "/"));
      shows("#members", "n1");

      till.submit(new Pay(1));
      shows("#parts", "state machine");
    }
  }

  @Test
  void aHostShowsAGroupThatTheApplicationCreates() throws Exception {
    try (Host host = Synod.host().configuration(file()).machines(group -> till()).start()) {
      browser.open(URI.create("http://" + admin + "/"));
      shows("#hosts", "n1");

      host.create(GroupSpec.named("tills")).toCompletableFuture().join();
      shows("#groups", "tills");
    }
  }
}
