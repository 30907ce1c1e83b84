package io.synod.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.Map;

/** A proposer whose acceptors are a directory, shared storage and a database; it needs all. */
final class PassiveMembersFixture implements Fixture {
  @Override
  public String name() {
    return "passive-members";
  }

  @Override
  public JsonNode write(Path directory) throws Exception {
    try (Site site = new Site(directory)) {
      site.configure("n1", name(), Site.members("n1") + "=proposer,d@disk:///acceptors/d"
          + ",s@leased:///acceptors/s?write=200ms&lease=1s,b@jdbc:h2:/acceptors/b",
          "synod.variant = disk-paxos", "synod.quorum = all");
      KeyWriter keys = new KeyWriter(site, "n1");
      keys.round("n1", "first");
      keys.snapshot("n1");
      keys.round("n1", "second");
      return keys.expected(
          Map.of("n1", "proposer", "d", "passive", "s", "passive", "b", "passive"), "n1");
    }
  }

  @Override
  public void check(Path directory, JsonNode expected) throws Exception {
    try (Site site = new Site(directory)) {
      StoredKeys.startAndCheck(site, expected);
    }
  }
}
