package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.log.AppliedCommand;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.node.Node;
import io.synod.examples.disk.Inventory;
import io.synod.typed.TypedClient;
import java.nio.file.Files;
import java.nio.file.Path;

/** Two killed nodes with their state on disk, log files, and a position of a consumer. */
final class DiskStateFixture implements Fixture {
  private static final String POSITION = "position";

  @Override
  public String name() {
    return "disk-state";
  }

  @Override
  public JsonNode write(Path directory) throws Exception {
    try (Site site = new Site(directory)) {
      site.configure("n2", "tables", Site.members("n2"));
      Node tables = site.start("n2", io.synod.examples.disk.Warehouse.machine());
      shop(tables).submit(new Inventory.Restock("bolt", 10));
      shop(tables).submit(new Inventory.Reserve("bolt", 3));
      Site.result(tables.snapshot());
      Files.writeString(directory.resolve(POSITION), "" + next(tables, Position.START).position());
      site.configure("n1", "keys", Site.members("n1"), "synod.kv.state = disk");
      KeyWriter keys = new KeyWriter(site, "n1");
      keys.round("n1", "first");
      keys.snapshot("n1");
      keys.round("n1", "second");
      return keys.expected("n1");
    }
  }

  private static TypedClient<Inventory> shop(Node node) {
    return new TypedClient<>(Inventory.TYPES, node::submit, node::read);
  }

  private static AppliedCommand next(Node node, Position after) {
    return ((LogOutcome.Commands) Site.result(node.readLog(after, 1 << 20))).commands().get(0);
  }

  @Override
  public void check(Path directory, JsonNode expected) throws Exception {
    try (Site site = new Site(directory)) {
      StoredKeys.startAndCheck(site, expected);
      Node tables = site.start("n2", io.synod.examples.disk.Warehouse.machine());
      assertThat(shop(tables).query(new Inventory.Stock("bolt"))).isEqualTo(7);
      Position stored = Position.parse(Files.readString(directory.resolve(POSITION)));
      assertThat(Inventory.TYPES.command(next(tables, stored)))
          .contains(new Inventory.Reserve("bolt", 3));
    }
  }
}
