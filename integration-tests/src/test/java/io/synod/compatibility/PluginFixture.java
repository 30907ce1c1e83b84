package io.synod.compatibility;

import static io.synod.integration.harness.Waiting.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.synod.api.model.NodeId;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;

/**
 * The jar of {@code examples/third-party} as the release compiled it, and a cluster that has used
 * its storage and its election.
 */
final class PluginFixture implements Fixture {
  @Override
  public String name() {
    return "plugin";
  }

  @Override
  public JsonNode write(Path directory) throws Exception {
    Path classes = Path.of("../examples/third-party/target/classes");
    Path jar = Files.createDirectory(directory.resolve("plugins")).resolve("third-party.jar");
    assertThat(ToolProvider.findFirst("jar").orElseThrow().run(
        new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()),
        "cf", jar.toString(), "-C", classes.toString(), "."))
        .as("a jar of %s", classes.toAbsolutePath()).isZero();
    try (Site site = new Site(directory)) {
      for (String node : List.of("n1", "n2")) {
        site.configure(node, name(), Site.members("n1", "n2"),
            "synod.storage = plain-files", "synod.election = highest");
      }
      KeyWriter keys = new KeyWriter(site, "n1", "n2");
      keys.round("n1", "first");
      keys.snapshot("n1");
      keys.round("n2", "second");
      return keys.expected("n1", "n2");
    }
  }

  @Override
  public void check(Path directory, JsonNode expected) throws Exception {
    try (Site site = new Site(directory)) {
      StoredKeys.startAndCheck(site, expected);
      eventually(() -> assertThat(Site.result(site.node("n1").status()).leader())
          .as("the highest").contains(NodeId.of("n2")));
    }
  }
}
