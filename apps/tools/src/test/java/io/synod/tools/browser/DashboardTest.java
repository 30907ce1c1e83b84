package io.synod.tools.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.admin.AdminServer;
import io.synod.admin.ServerMetrics;
import io.synod.admin.http.AdminSettings;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver.CommandTimes;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.site.SiteLayout;
import io.synod.quorum.Distances;
import io.synod.security.SecuritySettings;
import io.synod.server.Main;
import io.synod.server.kv.KeyValueMachine;
import io.synod.server.kv.KvCodec;
import io.synod.server.kv.Operation;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.cluster.SynodStarter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The dashboard at the admin port, in a real browser, for real nodes. */
@EnabledIf("browserIsThere")
@Tag("slow")
class DashboardTest {
  @TempDir static Path directory;
  private static LocalCluster cluster;
  private static Browser browser;
  private final ServerMetrics metrics = new ServerMetrics();
  private AdminServer admin;

  static boolean browserIsThere() {
    return Browser.program().isPresent();
  }

  @BeforeAll
  static void start() throws Exception {
    cluster = new LocalCluster("dashboard", 3, 1, directory, Map.of(), KeyValueMachine::new,
        new SynodStarter());
    cluster.start();
    browser = new Browser(Files.createDirectory(directory.resolve("profile")));
  }

  @BeforeEach
  void onADesktop() throws Exception {
    browser.size(1440, 1000);
    browser.dark(false);
  }

  /** Opens the dashboard of the leader. */
  private void open(Settings settings, String host, String address) throws Exception {
    int leader = cluster.awaitLeader();
    admin = new AdminServer(cluster.node(leader), metrics, settings);
    int port = admin.start(new PeerAddress(host, 0));
    browser.open(URI.create(address + ":" + port + "/"));
  }

  @AfterEach
  void closeAdmin() {
    admin.close();
  }

  @AfterAll
  static void close() throws Exception {
    browser.close();
    cluster.close();
  }

  private void shows(String selector, String text) {
    await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(browser.evaluate(
        "document.querySelector('" + selector + "').innerText")).contains(text));
  }

  @Test
  void eachSiteSaysWhatItsLossMeans(@TempDir Path files) throws Exception {
    try (LocalCluster placed = new LocalCluster("sites", 3, 0, files, Map.of(),
        KeyValueMachine::new, new SynodStarter())) {
      placed.sites(new SiteLayout(List.of("eu", "eu", "us"), Distances.NONE));
      placed.start();
      admin = new AdminServer(placed.node(placed.awaitLeader()), metrics, Settings.DEFAULTS);
      browser.open(URI.create("http://127.0.0.1:" + admin.start(new PeerAddress("127.0.0.1", 0))));
      shows("#members", "us/n3");
      shows("#sites .good", "Site us");
      shows("#sites .bad", "acknowledged commands can be lost");
    }
  }

  @Test
  void aMemberThatFailsIsNamedAndCanBeReplaced() throws Exception {
    open(Settings.DEFAULTS, "127.0.0.1", "http://127.0.0.1");
    shows("#health", "All 3 members work");
    int failed = (cluster.awaitLeader() + 1) % 3;
    String name = LocalCluster.id(failed);
    cluster.kill(failed);
    shows("#health", name + " does not answer; the service goes on");
    shows("#advice", "Start " + name);
    shows("article.bad", "silent for");
    shows("#events", name + " does not answer");

    cluster.start(3);
    browser.evaluate("document.getElementById('id').value = '" + name + "'");
    browser.type("#seat", cluster.seat(3).toString());
    browser.press("Tab");
    browser.press("Enter");
    shows("#answer", "Afterwards");
    browser.click("#answer button");
    shows("#answer", "era 1 is active");
    shows("#health", "All 3 members work");
    shows("#members", "n4");
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void aNodeThatReachesNoQuorumDoesNotJudgeTheOthers() throws Exception {
    open(Settings.DEFAULTS, "127.0.0.1", "http://127.0.0.1");
    int leader = cluster.awaitLeader();
    List<Integer> others = IntStream.range(0, 4)
        .filter(i -> i != leader && cluster.node(i) != null).boxed().toList();
    others.forEach(cluster::kill);
    shows("#health", LocalCluster.id(leader) + " is cut off, or the others are down");
    shows("article.unknown", "silent for");
    assertThat(browser.evaluate("String(document.querySelectorAll('article.bad').length)"))
        .isEqualTo("1");
    shows("article.bad", "reaches no quorum");
    others.forEach(cluster::start);
    shows("#health", "All 3 members work");
  }

  @Test
  void latencyAndWarningsAreShown() throws Exception {
    open(Settings.DEFAULTS, "127.0.0.1", "http://127.0.0.1");
    metrics.dashboard().command(new CommandTimes(1_000, 2_000, 3_000_000, 400_000, 5_000));
    metrics.dashboard().warned("the disk is almost full: delete <files>");
    shows("#latency", "3.41 ms");
    shows("#parts", "disk 3.00 ms");
    shows("#events .warn", "log: the disk is almost full: delete <files>");
    shows("#lag", "0");
  }

  @Test
  void theRateCountsCommandsAndNotTheirBatches() throws Exception {
    open(Settings.DEFAULTS, "127.0.0.1", "http://127.0.0.1");
    shows("#health", "All 3 members work");
    Node node = cluster.node(cluster.awaitLeader());
    for (int i = 0; i < 1000; i++) {
      node.submit(KvCodec.encode(Operation.INCR, "count"));
    }
    await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertThat(Integer.parseInt("0"
        + browser.evaluate("document.querySelector('#charts small').innerText").replaceAll(
            "\\D", ""))).isGreaterThan(300));
  }

  @Test
  void thePageFitsAPhoneInDarkMode() throws Exception {
    browser.size(390, 844);
    browser.dark(true);
    open(Settings.DEFAULTS, "127.0.0.1", "http://127.0.0.1");
    shows("#health", "All 3 members work");
    assertThat(browser.evaluate("String(document.documentElement.scrollWidth)")).isEqualTo("390");
    assertThat(browser.evaluate("getComputedStyle(document.body).backgroundColor"))
        .isEqualTo("rgb(20, 24, 29)");
  }

  @Test
  void withTlsATokenOpensThePageAndItsEvents() throws Exception {
    Path keys = directory.resolve("keys");
    for (String command : List.of("keys init --dir " + keys, "keys node n1 --dir " + keys)) {
      assertThat(Main.commandLine().execute(command.split(" "))).isZero();
    }
    open(Settings.DEFAULTS.with(SecuritySettings.KEYS, keys.resolve("n1").toString())
        .with(AdminSettings.TOKEN, "secret"), "0.0.0.0", "https://any:secret@127.0.0.1");
    shows("#health", "All 3 members work");
    assertThat(browser.errors()).isEmpty();
  }
}
