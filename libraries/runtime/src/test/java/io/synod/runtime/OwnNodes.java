package io.synod.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.node.Node;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Slot;
import io.synod.api.replication.Outcome;
import io.synod.runtime.config.Catalog;
import io.synod.runtime.config.ConfigurationInputs;
import io.synod.runtime.config.NodeConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;

/** Single nodes for tests of the application's plugins and bindings. */
abstract class OwnNodes {
  @TempDir Path directory;

  final NodeBuilder builder() {
    NodeBuilder builder = Synod.node().stateMachine(new CountingMachine());
    keys().forEach(builder::set);
    return builder;
  }

  final Map<String, String> keys() {
    return Map.of("synod.node", "n1", "synod.members", "n1@localhost:9931",
        "synod.transport", "local", "synod.data", directory.resolve("n1").toString());
  }

  /** A builder with a resolved configuration, as if these plugins were on the class path. */
  final NodeBuilder resolved(Map<String, String> more, Plugin... installed) throws Exception {
    List<Plugin> plugins = new ArrayList<>(List.of(installed));
    Catalog catalog = Synod.catalog();
    for (Slot slot : Slot.values()) {
      plugins.addAll(catalog.options(slot).values());
    }
    Map<String, String> keys = new HashMap<>(keys());
    keys.putAll(more);
    return builder().configuration(NodeConfig.resolve(Catalog.of(plugins, List.of()),
        new ConfigurationInputs(Optional.empty(), keys, Map.of())));
  }

  static void takesACommand(NodeBuilder builder) throws Exception {
    try (Node node = builder.start()) {
      takesACommand(node);
    }
  }

  static void takesACommand(Node node) throws Exception {
    await().pollInterval(Duration.ofMillis(5))
        .until(() -> node.status().toCompletableFuture().get().leading());
    assertThat(node.submit(new byte[1]).toCompletableFuture().get())
        .isInstanceOf(Outcome.Applied.class);
  }
}
