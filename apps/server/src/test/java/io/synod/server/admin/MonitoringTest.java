package io.synod.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.admin.AdminServer;
import io.synod.admin.ServerMetrics;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeObserver;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.server.FakeMembership;
import io.synod.server.FakeNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code /metrics}, and the files in {@code apps/packaging/} and the page that use it. */
@Tag("slow")
class MonitoringTest {
  private static final Pattern METRIC = Pattern.compile("\\b(?:synod|jvm)_[a-z_]+\\b");
  private static final Pattern ALERT = Pattern.compile("- alert: (\\w+)");
  private static final Path OPERATIONS = Path.of("../packaging");

  private final FakeNode node = new FakeNode();
  private final ServerMetrics metrics = new ServerMetrics();
  @TempDir
  private Path directory;
  private AdminServer server;
  private HttpResponse<String> page;

  @BeforeEach
  void read() throws IOException, InterruptedException {
    node.membership(new FakeMembership());
    node.directory(directory);
    server = new AdminServer(node, metrics, Settings.DEFAULTS);
    int port = server.start(new PeerAddress("127.0.0.1", 0));
    metrics.observer().roundTrip(NodeId.of("n2"), 1_000);
    metrics.observer().command(new NodeObserver.CommandTimes(1, 2, 3, 4, 5));
    metrics.observer().leaderChanged(NodeId.of("n2"), NodeObserver.LeaderChange.SILENT);
    metrics.observer().passiveAcceptorUsed(NodeId.of("witness"), true);
    metrics.observer().snapshot(1_000_000, false);
    page = HttpClient.newHttpClient().send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics")).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @AfterEach
  void stop() {
    server.close();
    metrics.close();
    node.close();
  }

  private Stream<String> ofAHost() throws IOException {
    try (HostPort host = new HostPort(directory, Map.of())) {
      return host.send("GET", "/metrics", "").body().lines();
    }
  }

  /** The names with their suffixes. */
  private Set<String> exported() throws IOException {
    return Stream.concat(page.body().lines(), ofAHost()).filter(line -> !line.startsWith("#"))
        .map(line -> line.split("[{ ]")[0]).collect(Collectors.toCollection(TreeSet::new));
  }

  @Test
  void theValuesAreThoseOfTheNode() {
    assertThat(page.headers().firstValue("content-type")).hasValueSatisfying(
        type -> assertThat(type).startsWith("text/plain"));
    assertThat(page.body().lines()).contains(
        "synod_leading 1.0", "synod_problem 0.0", "synod_snapshot_progress_bytes 1000000.0",
        "synod_leader_changes_total{reason=\"silent\"} 1.0",
        "synod_command_stage_seconds_count{stage=\"disk\"} 1",
        "synod_passive_requests_total{acceptor=\"witness\",result=\"answered\"} 1.0",
        "synod_peer_round_trip_seconds_count{peer=\"n2\"} 1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"prometheus-alerts.yml", "grafana-dashboard.json"})
  void theMetricsThatTheFilesUseExist(String file) throws IOException {
    Set<String> used = METRIC.matcher(Files.readString(OPERATIONS.resolve(file))).results()
        .map(name -> name.group()).collect(Collectors.toCollection(TreeSet::new));
    assertThat(used).hasSizeGreaterThan(5);
    assertThat(exported()).containsAll(used);
  }

  @Test
  void theAlertsLookAtNoOtherJvm() throws IOException {
    assertThat(Files.readAllLines(OPERATIONS.resolve("prometheus-alerts.yml")))
        .filteredOn(line -> line.contains("expr:")).isNotEmpty()
        .allMatch(line -> line.matches(".*synod[_:].*") || line.contains("{job=\"synod\"}"));
  }

  @Test
  void theManualExplainsEachAlertAndEachMetric() throws IOException {
    String text = Files.readString(Path.of("../../docs/monitoring.md"))
        + Files.readString(Path.of("../../docs/host-repair.md"))
        + Files.readString(Path.of("../../docs/metrics.md"));
    List<String> alerts =
        ALERT.matcher(Files.readString(OPERATIONS.resolve("prometheus-alerts.yml"))).results()
            .map(name -> name.group(1)).toList();
    assertThat(alerts).isNotEmpty().allSatisfy(
        alert -> assertThat(text).contains("| `" + alert + "` |"));
    assertThat(exported().stream().filter(name -> name.startsWith("synod_"))
        .map(name -> name.replaceAll("_(bucket|count|sum|max)$", "")).distinct())
        .allSatisfy(name -> assertThat(text).contains("`" + name + "`"));
  }
}
