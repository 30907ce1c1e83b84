package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.synod.api.node.Node;
import io.synod.typed.TypedClient;
import java.nio.file.Path;

/** Snapshot and log of a killed {@link Warehouse}. */
final class TypedFixture implements Fixture {
  /** A new type without its version. */
  private record Unmarked() {}

  @Override
  public String name() {
    return "typed";
  }

  @Override
  public JsonNode write(Path directory) throws Exception {
    try (Site site = new Site(directory)) {
      TypedClient<Warehouse.State> client = start(site);
      Warehouse.fill(client, "first", 1);
      Site.result(site.node("n1").snapshot());
      Warehouse.fill(client, "second", 2);
      Site.result(client.announceVersion(site.node("n1")));
      client.submit(store("new"));
      client.submit(new Warehouse.Discard("first-spare"));
      return JsonNodeFactory.instance.objectNode().set("values", state(client));
    }
  }

  @Override
  public void check(Path directory, JsonNode expected) throws Exception {
    try (Site site = new Site(directory)) {
      TypedClient<Warehouse.State> client = start(site);
      assertThat(state(client)).isEqualTo(expected.required("values"));
      int items = client.query(new Warehouse.Items()).size();
      assertThat(client.submit(store("later"))).isEqualTo(items + 1);
    }
    try (Site site = new Site(directory)) {
      assertThatThrownBy(() -> Site.result(
          site.start("n1", Warehouse.machine(Warehouse.TYPES.add(10, Unmarked.class))).stopped()))
          .as("the data has adopted its layout").hasStackTraceContaining("Unmarked (number 10)");
    }
  }

  private static Warehouse.Store store(String key) {
    return new Warehouse.Store(key, Warehouse.item(3, Warehouse.Colour.BLUE, "since version 2"));
  }

  private static JsonNode state(TypedClient<Warehouse.State> client) {
    return new ObjectMapper().valueToTree(Warehouse.describe(client));
  }

  private static TypedClient<Warehouse.State> start(Site site) throws Exception {
    site.configure("n1", "warehouse", Site.members("n1"),
        "synod.replication.request-timeout = 60s");
    Node node = site.start("n1", Warehouse.machine());
    return new TypedClient<>(Warehouse.TYPES, node::submit, node::read);
  }
}
