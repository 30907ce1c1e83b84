package io.synod.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.synod.api.abd.AbdNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Three killed nodes of atomic registers, which have rewritten their journals. */
final class AbdFixture implements Fixture {
  private static final List<String> NODES = List.of("n1", "n2", "n3");

  @Override
  public String name() {
    return "abd";
  }

  @Override
  public JsonNode write(Path directory) throws Exception {
    ObjectNode values = JsonNodeFactory.instance.objectNode();
    try (Site site = new Site(directory)) {
      for (String node : NODES) {
        site.configure(node, name(), Site.members("n1", "n2", "n3"),
            "synod.variant = abd", "synod.abd.checkpoint-bytes = 4K");
      }
      List<AbdNode> nodes = start(site);
      write(nodes.get(0), values, "größe 数", "only before the rewrites");
      for (int i = 0; i < 100; i++) {
        write(nodes.get(i % NODES.size()), values, "register " + i % 7, (i + " ").repeat(40));
      }
      write(nodes.get(1), values, "empty", "");
    }
    return values;
  }

  private static void write(AbdNode node, ObjectNode values, String name, String value) {
    Site.result(node.write(name, value.getBytes(UTF_8)));
    values.put(name, value);
  }

  @Override
  public void check(Path directory, JsonNode values) throws Exception {
    try (Site site = new Site(directory)) {
      List<AbdNode> nodes = start(site);
      values.forEachEntry((name, value) -> {
        nodes.forEach(node -> assertThat(read(node, name)).as(name).contains(value.asText()));
        // Takes effect only if its tag is above the stored one.
        Site.result(nodes.get(0).write(name, "later".getBytes(UTF_8)));
        assertThat(read(nodes.get(2), name)).as(name).contains("later");
      });
    }
  }

  private static Optional<String> read(AbdNode node, String name) {
    return Site.result(node.read(name)).map(bytes -> new String(bytes, UTF_8));
  }

  private static List<AbdNode> start(Site site) throws Exception {
    List<AbdNode> nodes = new ArrayList<>();
    for (String node : NODES) {
      nodes.add(site.startRegisters(node));
    }
    return nodes;
  }
}
