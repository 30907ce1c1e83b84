package io.synod.integration.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.synod.integration.harness.ChildProcess;
import io.synod.integration.harness.Cluster;
import io.synod.integration.harness.Examples;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Prometheus evaluates the shipped rules on the series of real servers. Where a fault takes long
 * to produce, a series keeps its name and labels, and gets the values of that fault.
 */
@Tag("slow")
class AlertRulesTest {
  private static final String MINUTES = "x30";
  private static final long GIB = 1L << 30;
  /** The disk of the test may have any size. This is the reserve of a large one. */
  private static final Map<String, String> DISK = Map.of(
      "synod_disk_free_bytes", 100 * GIB + "+0", "synod_disk_reserve_bytes", 2 * GIB + "+0");
  /** By alert: the pattern of some series, and their start and step. */
  private static final Map<String, Map<String, String>> FAULTS = Map.of(
      "SynodWarning", Map.of("synod_warning", "1+0"),
      "SynodClientsFailing", Map.of("synod_requests_total.*redis.*", "0+100",
          "synod_request_errors_total.*unknown.*redis.*", "0+10"),
      "SynodLeaderChanges", Map.of("synod_leader_changes_total.*silent.*", "0+2"),
      "SynodMemberBehind", Map.of("synod_peer_lag.*", "20000+0"),
      "SynodSlowDisk", Map.of("synod_journal_force_seconds_bucket.le=.[1-9+][^E]*", "9999+100"),
      "SynodDiskSpace", Map.of("synod_disk_free_bytes", 3 * GIB + "+0"),
      "SynodReplicasDiffer", Map.of("synod_divergence", "1+0"),
      "SynodSnapshotMissing", Map.of("synod_snapshot_problem", "1+0"),
      "SynodCertificateEnds", Map.of("synod_certificate_remaining_seconds", "86400-60"),
      "SynodHeap", Map.of("jvm_gc_live_data_size_bytes", 1000 * GIB + "+0"));

  @TempDir
  private Path directory;
  private final List<Object> cases = new ArrayList<>();

  @ParameterizedTest(name = "{0} shards")
  @CsvSource({"0, SynodProblem",
      "3, SynodProblem SynodNoLeader SynodNoMaster SynodGroupsUnavailable"})
  void anAlertFiresOnItsFaultAndOnNothingElse(int shards, String withoutQuorum) throws Exception {
    assumeTrue(ChildProcess.complaint(directory, "promtool --version").isEmpty(), "no promtool");
    try (Cluster cluster = new Cluster(directory, Map.of("synod.kv.shards", "" + shards))) {
      cluster.startWithHeap("256m", 0, 1, 2);
      int leader = shards == 0 ? cluster.awaitLeader() : 0;
      String well = await().atMost(ChildProcess.TIMEOUT).until(() -> {
        try (Jedis redis = cluster.redis(leader)) {
          redis.set("key", "value");
          return cluster.metrics(leader);
        } catch (JedisDataException notYet) {
          return "";
        }
      }, AlertRulesTest::isWellAndMeasured);
      expect(well, Map.of(), ".*");
      expectNoEmptyPanel(well);
      expectBeside(well, well, true, "SynodClusterDown");
      FAULTS.forEach((alert, fault) -> expect(well, fault, ".*", alert));

      expect(well, Map.of("synod_disk_free_bytes", GIB * 3 / 4 + "+0",
          "synod_disk_reserve_bytes", (48 << 20) + "+0"), ".*");
      cluster.kill((leader + 1) % 3);
      String two = await().atMost(ChildProcess.TIMEOUT).until(() -> cluster.metrics(leader),
          page -> page.matches("(?s).*(members_silent|hosts.state=.down..) 1.0.*"));
      expect(two, Map.of(), "SynodMemberMissing", "SynodMemberMissing");
      cluster.kill((leader + 2) % 3);
      String alone = await().atMost(ChildProcess.TIMEOUT).until(() -> cluster.metrics(leader),
          page -> page.contains("synod_problem 1.0"));
      expect(alone, Map.of(), withoutQuorum.replace(' ', '|'), withoutQuorum.split(" "));
      expectBeside(well, alone, false, withoutQuorum.split(" "));
    }
    new ObjectMapper().writeValue(directory.resolve("cases.json").toFile(), Map.of("tests", cases,
        "rule_files", List.of(Examples.root() + "/apps/packaging/prometheus-alerts.yml")));
    assertThat(ChildProcess.complaint(directory, "promtool test rules cases.json >&2")).isEmpty();
  }

  private static boolean isWellAndMeasured(String page) {
    return Stream.of("synod_problem 0.0", "synod_warning 0.0", "synod_leading 1.0",
        "synod_journal_force_seconds_count [1-9].*", "synod_command_stage_seconds_count.* [1-9].*",
        "synod_cluster_member.*", "synod_log_decided [1-9].*", "synod_peer_round_trip.*",
        "synod_requests_total.via=.redis.. [1-9].*", "synod_requests_total.via=.local.. 0.0",
        "synod_disk_reserve_bytes [1-9].*", "synod_peer_lag.peer=.n[123].. [0-9].*")
        .allMatch(wanted -> page.lines().anyMatch(line -> line.matches(wanted)))
        && page.lines().noneMatch(line -> line.matches("synod_groups.health=.[du].* [1-9].*"));
  }

  /** Of the alerts that match {@code among}, exactly these fire. */
  private void expect(String page, Map<String, String> fault, String among, String... alerts) {
    expect(allSeries(page, fault).toList(), among, alerts);
  }

  private void expect(List<Map<String, String>> series, String among, String... alerts) {
    cases.add(Map.of("interval", "1m", "input_series", series,
        "promql_expr_test", List.of(Map.of("eval_time", "25m",
            "expr", "max by (alertname) (ALERTS{alertstate='firing',alertname=~'" + among + "'})",
            "exp_samples", Stream.of(alerts)
                .map(alert -> Map.of("labels", "{alertname='" + alert + "'}", "value", 1))
                .toList()))));
  }

  /** These fire although the same job has a healthy cluster, and no target has further labels. */
  private void expectBeside(String well, String page, boolean goesDown, String... alerts) {
    List<Map<String, String>> all = new ArrayList<>();
    allSeries(well.replace("cluster_id=\"", "cluster_id=\"other") + "\nup 1", Map.of())
        .forEach(one -> all.add(Map.of("values", one.get("values"),
            "series", one.get("series").replace("'server'", "'other'"))));
    allSeries(page, Map.of()).forEach(one ->
        all.add(goesDown ? Map.of("series", one.get("series"), "values", "1 stale") : one));
    all.removeIf(one -> one.get("series").contains("_bucket")); // they only cost time
    all.add(series("up 1", Map.of("up", goesDown ? "1 0+0" : "1+0")));
    expect(all, "SynodClusterDown|" + String.join("|", alerts), alerts);
  }

  private void expectNoEmptyPanel(String page) throws IOException {
    JsonNode panels = new ObjectMapper().readTree(
        Path.of(Examples.root() + "/apps/packaging/grafana-dashboard.json").toFile()).get("panels");
    cases.add(Map.of("interval", "1m", "input_series", allSeries(page, Map.of()).toList(),
        "promql_expr_test", panels.valueStream().map(panel -> Map.of("eval_time", "10m30s",
            "expr", "absent((" + String.join(") or (", panel.findValuesAsText("expr"))
                .replace("$node", ".*") + "))", "exp_samples", List.of())).toList()));
  }

  private static Stream<Map<String, String>> allSeries(String page, Map<String, String> fault) {
    return page.lines().filter(line -> !line.startsWith("#") && !line.isBlank())
        .map(line -> series(line, fault));
  }

  private static Map<String, String> series(String line, Map<String, String> fault) {
    String name = line.substring(0, line.lastIndexOf(' '));
    String values = Stream.concat(fault.entrySet().stream(), DISK.entrySet().stream())
        .filter(other -> name.matches(other.getKey())).map(Map.Entry::getValue).findFirst()
        .orElse(line.substring(name.length() + 1) + "+0");
    String target = "{job='synod',instance='server',";
    return Map.of("values", values + MINUTES,
        "series", name.contains("{") ? name.replace("{", target) : name + target + "}");
  }
}
