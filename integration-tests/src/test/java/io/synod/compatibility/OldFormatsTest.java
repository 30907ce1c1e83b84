package io.synod.compatibility;

import static io.synod.integration.harness.Waiting.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Data of a82f4a2 opens with its configuration files. The sets NAME-node(s) were stopped in order.
 * In the others all nodes were killed right after a write, so it is in undecided votes, and only
 * one node has a snapshot.
 */
@Tag("slow")
class OldFormatsTest {
  @TempDir
  Path directory;
  private JsonNode expected;

  private void unpack(String name) throws Exception {
    DataSet data = Release.of("a82f4a2").dataSet(name);
    data.unpack(directory);
    expected = data.expected();
  }

  /** Compares all values, and writes one more. */
  private Site start() throws Exception {
    Site site = new Site(directory);
    try {
      if (expected.has("master")) {
        String master = expected.get("master").asText();
        site.start(master);
        site.set("synod.master.servers", "127.0.0.1:" + site.respPort(master));
      }
      for (JsonNode auxiliary : expected.path("auxiliaries")) {
        site.start(auxiliary.asText());
      }
      StoredKeys.startAndCheck(site, expected);
    } catch (Exception | AssertionError e) {
      site.close();
      throw e;
    }
    ((ObjectNode) expected.get("values")).put("written-later", "yes");
    return site;
  }

  @ParameterizedTest
  @ValueSource(strings = {"file-three-nodes", "rocksdb-one-node", "rocksdb-killed",
      "disks-three-nodes", "databases"})
  void everyStorageAndPassiveAcceptorOpens(String name) throws Exception {
    unpack(name);
    start().close();
  }

  @Test
  void aSharedStorageOpensAndKeepsTheLastRunOfEachProcess() throws Exception {
    unpack("shared-storage");
    Path storage = directory.resolve("srv/earlier/d1");
    assertThat(storage.resolve("life-n1")).exists();
    try (Site site = start()) {
      eventually(() -> assertThat(storage.resolve("life-n1")).doesNotExist());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"file-one-node", "file-killed", "rocksdb-three-nodes",
      "rocksdb-continued-by-a8a64b76", "disk-directories", "never-written", "classic", "spring",
      "cheap", "vertical"})
  void everyVariantOpensAndOpensAgainWithNewRecordsAndSnapshots(String name) throws Exception {
    unpack(name);
    start().close();
    String first = expected.get("nodes").get(0).asText();
    try (Site site = start()) {
      eventually(() -> Site.result(site.node(first).snapshot()));
    }
    start().close();
  }

  /** In one set it gets the old log from its first entry on, in the other an old snapshot. */
  @ParameterizedTest
  @ValueSource(strings = {"file-one-node", "file-three-nodes"})
  void aNewMemberGetsTheOldData(String name) throws Exception {
    unpack(name);
    String first = expected.get("nodes").get(0).asText();
    List<String> file = Files.readAllLines(directory.resolve(first + ".properties"));
    String members = file.stream().filter(line -> line.startsWith("synod.members")).findFirst()
        .orElseThrow().split("=", 2)[1];
    try (Site site = start()) {
      site.configure("n5", "example", members);
      site.start("n5");
      assertThat(Site.result(site.node(first).membership()
          .change(new Change.Add(Seat.parse(Site.members("n5"))), line -> {})))
          .isInstanceOf(ChangeOutcome.Active.class);
    }
    ((ObjectNode) expected.get("members")).put("n5", "acceptor");
    ((ObjectNode) expected).withArray("nodes").add("n5");
    start().close();
  }

  @Test
  void aSurvivorFoundsANewClusterWithItsOldData() throws Exception {
    unpack("file-killed");
    Path old = Files.move(directory.resolve("data/n1"), directory.resolve("old"));
    assertThat(Commands.run("log", "verify", old, "--json")).contains("\"damaged\":0");
    Commands.run("members", "force", "--config", directory.resolve("n1.properties"),
        "-D", "synod.data=" + old, "--cluster", "forced", "--data", directory.resolve("data/n1"),
        "--accept-data-loss");
    ((ObjectNode) expected).putArray("nodes").add("n1");
    ((ObjectNode) expected).putObject("members").put("n1", "acceptor");
    try (Site site = new Site(directory).set("synod.cluster", "forced")) {
      StoredKeys.startAndCheck(site, expected);
    }
  }
}
