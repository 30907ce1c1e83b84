package io.synod.tools.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.admin.AdminServer;
import io.synod.admin.ServerMetrics;
import io.synod.api.format.Feature;
import io.synod.api.host.GroupId;
import io.synod.api.host.GroupInfo;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.HostInfo;
import io.synod.api.host.Overview;
import io.synod.api.model.NodeId;
import io.synod.api.node.Health;
import io.synod.api.node.NodeResources;
import io.synod.api.node.UpgradeStatus;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.host.ServerHost;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard of a host in a real browser, for 10,000 invented groups. */
@EnabledIf("browserIsThere")
@Tag("slow")
class HostDashboardTest {
  private static final int HOSTS = 5;
  private static final String MARKUP = "<b>text</b>";

  @TempDir
  private Path directory;

  static boolean browserIsThere() {
    return Browser.program().isPresent();
  }

  private static NodeId host(int number) {
    return NodeId.of("h" + (number % HOSTS + 1));
  }

  private static GroupStatus group(int i) {
    GroupStatus.Health health = i == 7_777 ? GroupStatus.Health.UNAVAILABLE
        : i % 211 == 4 ? GroupStatus.Health.DEGRADED : GroupStatus.Health.HEALTHY;
    boolean moving = i % 331 == 1;
    return new GroupStatus(new GroupInfo(new GroupId("shop-%04d".formatted(i), i), "multi-paxos",
        List.of(host(i), host(i + 1), host(i + 2)), moving ? List.of(host(i + 3)) : List.of(),
        host(i), moving), health, Optional.of(host(i)), i % 7 > 0,
        health == GroupStatus.Health.HEALTHY ? List.of() : List.of("the copy at h5: " + MARKUP));
  }

  private AdminServer server() throws Exception {
    Overview overview = new Overview(IntStream.range(0, HOSTS).mapToObj(i -> new HostInfo(host(i),
        new PeerAddress("10.0.0." + i, 7371), MARKUP, new TreeMap<>(), i < 4, i == 2, 0, 0,
        i == 3 ? Health.failing("full " + MARKUP) : Health.GOOD))
        .toList(), IntStream.range(0, 10_000).mapToObj(HostDashboardTest::group).toList(),
        Optional.of(group(0)), List.of());
    ServerHost host = (ServerHost) Proxy.newProxyInstance(ServerHost.class.getClassLoader(),
        new Class<?>[] {ServerHost.class},
        (self, method, arguments) -> switch (method.getName()) {
          case "name" -> host(0);
          case "hosts" -> overview.hosts();
          case "resources" -> new NodeResources() {};
          case "upgradeStatus" -> CompletableFuture.completedFuture(
              new UpgradeStatus(Feature.HIGHEST_LEVEL, Feature.HIGHEST_LEVEL, List.of()));
          default -> CompletableFuture.completedFuture(overview);
        });
    return new AdminServer(host, new ServerMetrics(),
        NodeConfig.resolve(ConfigurationLoader.catalog(),
        ConfigurationInputs.of(Map.of("synod.node", "h1", "synod.members", "h1@127.0.0.1:7371",
            "synod.data", directory.toString()))),
        () -> Health.GOOD);
  }

  private static void shows(Browser browser, String selector, String text) {
    await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(browser.evaluate(
        "document.querySelector('" + selector + "').innerText")).contains(text));
  }

  @Test
  void problemsComeFirstAndEachGroupCanBeFound() throws Exception {
    Browser browser = new Browser(Files.createDirectory(directory.resolve("profile")));
    try (AdminServer admin = server()) {
      browser.size(1440, 1000);
      browser.open(
          URI.create("http://127.0.0.1:" + admin.start(new PeerAddress("127.0.0.1", 0)) + "/"));
      shows(browser, "#health", "1 group is unavailable");
      shows(browser, "#hosts article", "down");
      shows(browser, "#hosts article", MARKUP);
      shows(browser, "#hosts .bad + .bad", "not ready");
      shows(browser, "#hosts .trouble", "full " + MARKUP);
      shows(browser, "#groups tr", "shop-7777");
      shows(browser, "#groups tr", MARKUP);
      assertThat(browser.evaluate("document.getElementById('grid').clientHeight < 400"))
          .isEqualTo("true");
      shows(browser, "#events", "1 group is unavailable");
      shows(browser, "figure:has(#unwell) b", "49");
      shows(browser, "figure:has(#failures) b", "0");
      browser.type("#search", "-999");
      shows(browser, "#shown", "1 to 10 of 10");
      browser.click("#grid");
      shows(browser, "#shown", "1 to 1 of 1");
      assertThat(browser.errors()).isEmpty();
    } finally {
      browser.close();
    }
  }
}
