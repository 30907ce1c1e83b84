package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.NodeId;
import java.nio.file.Path;
import java.util.List;

/**
 * Three killed nodes with the storage of that name. One change of members is in the snapshot,
 * another one in the log after it; one node has only a log.
 */
record StorageFixture(String name) implements Fixture {
  @Override
  public JsonNode write(Path directory) throws Exception {
    try (Site site = new Site(directory)) {
      for (String node : List.of("n1", "n2", "n3", "n4", "n5")) {
        site.configure(node, name, Site.members("n1", "n2", "n3"), "synod.storage = " + name);
      }
      KeyWriter keys = new KeyWriter(site, "n1", "n2", "n3");
      keys.round("n1", "first");
      replace(site, "n1", "n4");
      keys.round("n2", "second");
      keys.snapshot("n2", "n3", "n4");
      keys.round("n3", "third");
      replace(site, "n2", "n5");
      keys.round("n5", "fourth");
      return keys.expected("n3", "n4", "n5");
    }
  }

  private static void replace(Site site, String old, String next) throws Exception {
    site.start(next);
    Change change = new Change.Replace(NodeId.of(old), Seat.parse(Site.members(next)));
    assertThat(Site.result(site.node("n3").membership().change(change, progress -> { })))
        .isInstanceOf(ChangeOutcome.Active.class);
    site.kill(old);
    site.delete(old);
  }

  @Override
  public void check(Path directory, JsonNode expected) throws Exception {
    for (JsonNode node : expected.required("nodes")) {
      Commands.run("log", "verify", directory.resolve("data").resolve(node.asText()));
    }
    try (Site site = new Site(directory)) {
      StoredKeys.startAndCheck(site, expected);
    }
  }
}
