package io.synod.compatibility;

import static io.synod.integration.harness.Waiting.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import redis.clients.jedis.Jedis;

/** Two nodes of vertical-paxos, and their master, which has removed n2 and added it again. */
final class MasterFixture implements Fixture {
  @Override
  public String name() {
    return "master";
  }

  @Override
  public JsonNode write(Path directory) throws Exception {
    try (Site site = new Site(directory)) {
      site.configure("n9", "master", Site.members("n9"));
      for (String node : List.of("n1", "n2")) {
        site.configure(node, "vertical", Site.members("n1", "n2"),
            "synod.variant = vertical-paxos");
      }
      startMaster(site);
      KeyWriter keys = new KeyWriter(site, "n1", "n2");
      keys.round("n1", "first");
      keys.snapshot("n1", "n9");
      continueWithoutN2(site);
      keys.round("n1", "second");
      site.start("n2");
      eventually(() -> assertThat(site.roles("n2")).containsEntry("n2", "acceptor"));
      eventually(() -> assertThat(site.roles("n1")).containsEntry("n2", "acceptor"));
      keys.round("n2", "third");
      return keys.expected("n1", "n2");
    }
  }

  @Override
  public void check(Path directory, JsonNode expected) throws Exception {
    try (Site site = new Site(directory)) {
      startMaster(site);
      StoredKeys.startAndCheck(site, expected);
      continueWithoutN2(site);
    }
  }

  private static void startMaster(Site site) throws Exception {
    site.start("n9");
    site.set("synod.master.servers", "127.0.0.1:" + site.respPort("n9"));
  }

  /** Needs a new era, which the master makes only from the one that it has stored. */
  private static void continueWithoutN2(Site site) {
    site.kill("n2");
    eventually(() -> assertThat(site.roles("n1")).containsEntry("n2", "learner"));
    try (Jedis redis = site.redis("n1")) {
      eventually(() -> redis.del("nothing"));
    }
  }
}
