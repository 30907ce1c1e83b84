package io.synod.integration.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** An operator recovers the sharded store of the examples with the commands of the page. */
class HostRepairPageTest extends PageTest {
  private static final int KEYS = 100;
  private static final String FAILS = "$0; test \\$? = 1";

  private void startWithData(int hosts) {
    for (int i = 1; i <= hosts; i++) {
      shell.run("./synod server --config examples/hosts/h" + i + ".properties &");
      shell.run("h" + i + "=$!");
    }
    shell.runUntil(forEachKey("set key& value&", "OK"), "count=" + KEYS);
  }

  private static String forEachKey(String request, String reply) {
    return "echo count=$(seq " + KEYS + " | sed 's/.*/" + request + "/' | redis-cli -c -p 6363"
        + " | grep -c ^" + reply + ")";
  }

  private void assertAllKeys() {
    shell.runUntil(forEachKey("get key&", "value"), "count=" + KEYS);
  }

  @Test
  void aShardedStoreIsRecoveredAfterTwoOfTheMastersThreeDisksAreLost() {
    startWithData(4);
    shell.runUntil("./synod verify --server 127.0.0.1:8361 && echo all-equal || true", "all-equal");
    shell.run("kill -9 $h1 $h2 $h3 $h4; wait; rm -r data/h1 data/h2");
    List<String> commands = Section.LOST_MASTER.commands("data/h4$", FAILS);
    assertThat(shell.run(commands.subList(0, 2))).contains("MAY BE LOST", "Not read: h1, h2");
    startHostsForARestore(4, "-D synod.cluster=recovered");
    shell.run(commands.subList(2, commands.size()));
    assertAllKeys();
    assertThat(shell.run("! ./synod server --config examples/hosts/h3.properties"))
        .contains("were recovered for a new cluster");
  }

  /** In ProceduresTest the group really has no quorum, which takes five hosts. */
  @Test
  void aShardIsMadeAgainFromOneReplica() {
    startWithData(3);
    shell.run("./synod verify --server 127.0.0.1:8361 --group shard-3");
    shell.run("kill -9 $h3; wait $h3 || true");
    shell.run(Section.LOST_GROUP.commands("data/h3$", FAILS));
    assertAllKeys();
  }
}
