package io.synod.server.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.admin.http.Json;
import io.synod.server.Main;
import io.synod.server.command.RunningServer;
import io.synod.server.keys.TestAuthority;
import io.synod.testkit.cluster.NodeAddresses;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands at real hosts with certificates. */
@Tag("slow")
class HostCommandsTest {
  @TempDir
  private Path directory;
  private final List<NodeAddresses> addresses = NodeAddresses.free(4);
  private final List<RunningServer> hosts = new ArrayList<>();
  private final List<Path> keys = new ArrayList<>();

  private void start(TestAuthority authority) throws Exception {
    int index = hosts.size();
    keys.add(authority.node("h" + index));
    hosts.add(RunningServer.startHost(Files.write(directory.resolve(index + ".properties"), List.of(
        "synod.node = h" + index, "synod.listen = " + addresses.get(index).listen(),
        "synod.members = h0@" + addresses.get(0).listen() + ",h1@" + addresses.get(1).listen()
            + ",h2@" + addresses.get(2).listen(),
        "synod.data = " + directory.resolve("data" + index), "synod.keys = " + keys.get(index),
        "synod.storage.file.segment = 1M", "synod.kv.shards = 1", "synod.host.timeout = 3s",
        "synod.resp.listen = " + addresses.get(index).redis(),
        "synod.admin.listen = " + addresses.get(index).admin())), Map.of()));
  }

  @AfterEach
  void stop() {
    hosts.forEach(RunningServer::close);
  }

  /** At h0, with the certificate of another host. */
  private String run(int code, String command) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.replaceAll(word -> word.endsWith(".gz") ? directory.resolve(word).toString() : word);
    words.addAll(List.of("--server", "" + addresses.get(0).admin(), "--keys", "" + keys.get(1)));
    assertThat(Main.commandLineFor(words.get(0)).setOut(new PrintWriter(out, true))
        .setErr(new PrintWriter(err, true)).execute(words.toArray(String[]::new)))
        .as("%s: %s%s", command, out, err).isEqualTo(code);
    return out + "" + err;
  }

  private JsonNode json(String command) throws IOException {
    return Json.MAPPER.readTree(run(0, command + " --json"));
  }

  private static void eventually(ThrowingRunnable check) {
    await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(300)).untilAsserted(check);
  }

  @Test
  void anOperatorCreatesSavesMovesAndDeletesGroupsAndRetiresAHost() throws Exception {
    TestAuthority authority = TestAuthority.in(directory);
    for (int i = 0; i < 3; i++) {
      start(authority);
    }
    eventually(() -> assertThat(json("groups list").path("total").asInt()).isEqualTo(1));
    assertThat(json("groups plan create g --count 2").path("moves")).hasSize(3);
    assertThat(run(0, "groups create g --count 2")).contains("g-0 to g-1");
    assertThat(run(0, "groups plan change g-* --quorum all")).contains("tolerates no failure");
    assertThat(run(1, "groups change g-* --copies 4")).contains("Add a host");
    assertThat(run(0, "groups change g-* --quorum flexible:read=2")).contains("g-0, g-1");
    assertThat(json("groups show g-1").at("/replica/quorum").asText()).isEqualTo("flexible:read=2");
    run(0, "groups create pair --variant vertical-paxos --hosts h0,h1");
    assertThat(json("groups show pair").at("/replica/members")).hasSize(2);

    run(0, "limits set --group pair --max-data 5M");
    run(0, "backup --group pair pair.gz");
    assertThat(run(1, "groups restore g-0 pair.gz")).contains("exists");
    Files.writeString(directory.resolve("other.gz"), "no backup");
    assertThat(run(1, "groups restore again other.gz")).contains("backup");
    assertThat(run(0, "groups restore again pair.gz --copies 1")).contains("as vertical-paxos");
    assertThat(json("limits show --group again").path("maxData").asLong()).isEqualTo(5 << 20);
    run(0, "groups delete again --yes");
    assertThat(run(1, "groups show again")).contains("no group is named again");

    assertThat(run(0, "groups move pair h0 h2")).contains("pair is at");
    assertThat(run(1, "snapshot --group pair")).contains("h0 has no replica of pair");
    assertThat(run(1, "hosts drain h2")).contains("cannot leave", "Add a host");
    run(0, "hosts resume h2");

    start(authority);
    eventually(() -> assertThat(json("hosts list").path("hosts")).hasSize(4));
    assertThat(json("hosts plan drain h2").path("staying")).isEmpty();
    assertThat(run(0, "hosts drain h2")).contains("h2 is empty");
    assertThat(json("groups list --host h2").path("groups")).isEmpty();
    assertThat(run(1, "hosts remove h2")).contains("still runs");
    hosts.remove(2).close();
    eventually(() -> assertThat(run(0, "hosts list")).contains("down, drained"));
    run(0, "hosts remove h2");
    assertThat(run(0, "hosts list")).doesNotContain("h2");
  }
}
