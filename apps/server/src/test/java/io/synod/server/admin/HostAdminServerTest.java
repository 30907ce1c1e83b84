package io.synod.server.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.admin.AdminServer;
import io.synod.admin.ServerMetrics;
import io.synod.api.host.GroupStatus.Health;
import io.synod.api.host.HostChange;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.server.FakeNode;
import io.synod.server.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The admin port of a host, and the commands at it, without real hosts. */
@Tag("slow")
class HostAdminServerTest {
  private static final String DRAIN = "{\"kind\":\"drain\",\"host\":\"h2\"}";
  private static final String[] BYTES = {"Content-Type", "application/octet-stream"};

  @TempDir
  private Path directory;
  private HostPort port;

  @BeforeEach
  void start() throws IOException {
    port = new HostPort(directory, Map.of());
    port.host.add("a", Health.HEALTHY, false);
    port.host.add("b", Health.HEALTHY, true);
    port.host.add("cA", Health.DEGRADED, false, "the copy at h2: \u001b[2Jbroken");
    port.host.add("d", Health.UNAVAILABLE, false, "down", "down");
  }

  @AfterEach
  void stop() {
    port.close();
  }

  private List<String> names(String query) throws IOException {
    return port.get("/groups" + query).path("groups").findValuesAsText("name");
  }

  /** The exit code, and all output. */
  private static String run(String server, String command) {
    StringWriter said = new StringWriter();
    return Main.commandLine().setOut(new PrintWriter(said, true))
        .setErr(new PrintWriter(said, true)).execute((command + " --server " + server).split(" "))
        + " " + said;
  }

  @Test
  void groupsAreFilteredAndPagedWithProblemsFirst() throws IOException {
    assertThat(names("")).containsExactly("d", "cA", "b", "a");
    assertThat(names("?order=name&offset=1&limit=2")).containsExactly("b", "cA");
    assertThat(names("?search=a")).containsExactly("cA", "a");
    assertThat(names("?host=h3")).containsExactly("b");
    assertThat(names("?state=healthy")).containsExactly("b", "a");
    assertThat(port.get("/grid?search=a").path("cells").asText()).isEqualTo("RmDu");
    assertThat(run(port.address(), "groups list --limit 2"))
        .startsWith("0").contains("broken", "add --offset 2").doesNotContain("\u001b");
  }

  @Test
  void theSeriesDoNotGrowWithTheGroups() {
    List<String> few = series();
    IntStream.range(0, 1_000).forEach(i -> port.host.add("g" + i, Health.HEALTHY, false));
    port.send("POST", "/change", DRAIN); // so the next answer is new
    assertThat(series()).hasSameSizeAs(few).contains(
        "synod_groups{health=\"healthy\"} 1002.0", "synod_groups{health=\"unavailable\"} 1.0",
        "synod_groups_moving 1.0", "synod_host_copies 1005.0", "synod_master_available 1.0");
  }

  private List<String> series() {
    return port.send("GET", "/metrics", "").body().lines()
        .filter(line -> line.startsWith("synod_")).toList();
  }

  @Test
  void onlyAProblemOfTheHostMakesItNotReady() {
    assertThat(port.send("GET", "/ready", "").statusCode()).isEqualTo(200);
    port.host.problems.add("it has not joined");
    port.send("POST", "/change", DRAIN);
    assertThat(port.send("GET", "/ready", "").body()).contains("error", "it has not joined");
    assertThat(port.send("GET", "/live", "").statusCode()).isEqualTo(200);
  }

  @Test
  void anOperatorCanOverruleOnlyTheUncheckedReplicas() {
    port.host.addUnchecked("e");
    assertThat(run(port.address(), "hosts may-stop h3"))
        .startsWith("1").contains("replicas of 1 of its groups", "--trust-unchecked");
    assertThat(run(port.address(), "hosts list")).contains("h1: 1 of its unloaded replicas");
    assertThat(run(port.address(), "hosts may-stop h3 --trust-unchecked")).startsWith("0");
    assertThat(run(port.address(), "hosts may-stop h2 --trust-unchecked")).startsWith("1");
  }

  @Test
  void aHostThatGroupsNeedMayNotStop() {
    assertThat(port.send("GET", "/may-stop", "").statusCode()).isEqualTo(409);
    assertThat(run(port.address(), "hosts may-stop h2"))
        .startsWith("1").contains("cA", "broken", "do not stop h2").doesNotContain("\u001b");
    assertThat(run(port.address(), "hosts may-stop h3")).startsWith("0 h3 may be stopped now");
    assertThat(run(port.address(), "hosts may-stop h9")).startsWith("1").contains("no host is");
  }

  @Test
  void wrongRequestsChangeNothingAndSayWhy() {
    Map.of("[]", "JSON object", "{'kind':'split'}", "known: create",
        "{'kind':'delete','host':'h1'}", "unknown field", "{'kind':'drain','host':1}", "a text",
        "{'kind':'create','groups':['a','b c']}", "name of a group",
        "{'kind':'delete','group':'a','force':'yes'}", "true or false",
        "{'kind':'create','groups':[]}", "1 to 200",
        "{'kind':'create','groups':['a'],'copies':1e99}", "whole number",
        "{'kind':'create','groups':['a'],'variant':'own.yaml'}", "not a path")
        .forEach((body, why) -> {
          HttpResponse<String> answer = port.send("POST", "/change", body.replace('\'', '"'));
          assertThat(answer.statusCode() + answer.body()).startsWith("400").contains(why);
        });
    for (String path : List.of("/groups?limit=-1", "/groups?state=odd", "/group", "/limits")) {
      assertThat(port.send("GET", path, "").statusCode()).as(path).isEqualTo(400);
    }
    for (String command : List.of("groups delete a", "groups create a --count 0",
        "groups create synod.a", "groups move a h1 h2 --timeout 0", "hosts plan")) {
      assertThat(run(port.address(), command)).startsWith("2 synod: ");
    }
    assertThat(port.host.changes).isEmpty();
  }

  @Test
  void aDeletionIsForcedOnlyOnRequest() {
    port.send("POST", "/change", "{\"kind\":\"delete\",\"group\":\"a\"}");
    run(port.address(), "groups delete b --yes");
    run(port.address(), "groups delete d --yes --force");
    assertThat(port.host.changes).containsExactly(new HostChange.Delete("a", false),
        new HostChange.Delete("b", false), new HostChange.Delete("d", true));
  }

  @Test
  void aRefusalDiffersFromAnUnknownOutcome() {
    port.host.fail(new IllegalArgumentException("no such host"));
    assertThat(port.send("POST", "/change", DRAIN).statusCode()).isEqualTo(409);
    assertThat(run(port.address(), "hosts plan drain h2"))
        .startsWith("1 would be refused: no such host");
    port.host.fail(new IllegalStateException("no master"));
    assertThat(port.send("POST", "/change", DRAIN).statusCode()).isEqualTo(504);
    assertThat(port.send("POST", "/plan", DRAIN).statusCode()).isEqualTo(503);
  }

  @Test
  void manyGroupsAreCreatedInSeveralRequests() {
    assertThat(run(port.address(), "groups create " + "x".repeat(60) + " --count 450 --json"))
        .startsWith("0 {\"groups\":450,");
    assertThat(port.host.changes).hasSize(450).doesNotHaveDuplicates();
  }

  @Test
  void aMoveThatMakesNoProgressFails() {
    assertThat(run(port.address(), "groups move b h3 h2 --timeout 1 --json"))
        .startsWith("1 {\"group\":\"b\",\"moving\":true")
        .contains("the placement service goes on trying");
  }

  @Test
  void theRulesOfTheAdminPortHoldAlsoForUploads() throws IOException {
    assertThat(port.send("POST", "/restore?group=x", "1", "Content-Type", "text/plain")
        .statusCode()).isEqualTo(415);
    assertThat(port.send("POST", "/restore?group=x", "1", BYTES[0], BYTES[1],
        "Origin", "http://other.example").statusCode()).isEqualTo(403);
    assertThat(port.host.restored).isNotDone();
    try (HostPort locked = new HostPort(directory, Map.of("synod.admin.token", "a-long-token"))) {
      assertThat(List.of(locked.send("GET", "/groups", ""), locked.send("POST", "/change", DRAIN),
          locked.send("POST", "/restore?group=x", "1", BYTES), locked.send("GET", "/ready", ""),
          locked.send("POST", "/change", DRAIN, "Authorization", "Bearer a-long-token")))
          .extracting(HttpResponse::statusCode).containsExactly(401, 401, 401, 200, 200);
      assertThat(locked.host.changes).hasSize(1);
    }
  }

  @Test
  void aLargeUploadArrivesWholeOrGetsItsRefusal() {
    String backup = "x".repeat(8 << 20);
    assertThat(port.send("POST", "/restore?group=x", backup, BYTES).statusCode()).isEqualTo(200);
    assertThat(port.host.restored).isCompletedWithValue((long) backup.length());
    port.host.fail(new IllegalArgumentException("the name is in use"));
    assertThat(port.send("POST", "/restore?group=x", backup, BYTES).body()).contains("in use");
  }

  @Test
  void anUploadThatStallsIsNotTakenForComplete() throws IOException {
    try (HostPort hasty = new HostPort(directory, Map.of("synod.admin.stall-timeout", "1s"));
        Socket client = new Socket("127.0.0.1", PeerAddress.parse(hasty.address()).port())) {
      client.getOutputStream().write(("POST /restore?group=x HTTP/1.1\r\nHost: localhost\r\n"
          + "Content-Type: " + BYTES[1] + "\r\nContent-Length: 9\r\n\r\nhalf")
          .getBytes(StandardCharsets.US_ASCII));
      assertThatThrownBy(() -> hasty.host.restored.get(30, TimeUnit.SECONDS))
          .hasRootCauseMessage("the connection has ended before the body");
    }
  }

  @Test
  void commandsForTheOtherKindOfServerSayWhatToUse() throws IOException {
    assertThat(run(port.address(), "members list")).startsWith("1").contains("'synod groups'");
    assertThat(run(port.address(), "snapshot")).startsWith("1").contains("--group");
    assertThat(run(port.address(), "status")).startsWith("0")
        .containsPattern("^0\\W*(OK|WARNING|PROBLEM): ").contains("'synod hosts list'");
    try (FakeNode node = new FakeNode(); ServerMetrics metrics = new ServerMetrics();
        AdminServer admin = new AdminServer(node, metrics, Settings.DEFAULTS)) {
      String server = "127.0.0.1:" + admin.start(new PeerAddress("127.0.0.1", 0));
      for (String command : List.of("hosts list", "groups create a", "limits show --group a",
          "backup --group a " + directory.resolve("a.gz"))) {
        assertThat(run(server, command)).startsWith("1").contains("this is a single node");
      }
    }
  }

  @Test
  void thePageNamesEachField() throws IOException {
    String page = Files.readString(Path.of("../../docs/http.md"));
    List<String> fields = new ArrayList<>();
    for (JsonNode answer : List.of(port.get("/status"), port.get("/group?group=a"),
        port.get("/hosts").path("hosts").path(0))) {
      answer.fieldNames().forEachRemaining(fields::add);
    }
    assertThat(fields).hasSizeGreaterThan(30).allMatch(name -> page.contains("`" + name + "`"));
  }
}
