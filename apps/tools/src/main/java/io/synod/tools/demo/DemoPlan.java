package io.synod.tools.demo;

import io.synod.api.replication.StateMachine;
import io.synod.commands.node.VariantPlugins;
import io.synod.runtime.config.Variant;
import io.synod.tools.scenario.Nodes;
import io.synod.tools.scenario.Run;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The options of the demo; null where the variant decides, and 0 groups for single nodes. */
record DemoPlan(
    Variant variant, int nodes, int seconds, int clients, String storage, String transport,
    Path directory, String witness, int groups) {
  static final String CLUSTER = "demo";

  List<String> groupNames() {
    return IntStream.range(0, groups).mapToObj(number -> "group-" + number).toList();
  }

  StateMachine machine() {
    return new LedgerMachine(CounterLoad.COUNTERS, clients);
  }

  Nodes nodesIn(Run run) {
    return run.nodes(nodes).named(CLUSTER).keys(keys()).machines(this::machine);
  }

  /** How many sets of counters there are. */
  int ledgers() {
    return Math.max(1, groups);
  }

  Map<String, String> keys() {
    Map<String, String> keys = new LinkedHashMap<>();
    keys.put("synod.variant", variant.name());
    if (storage != null) {
      keys.put("synod.storage", storage);
    }
    keys.put("synod.transport", clientTransport());
    return keys;
  }

  /** Such as "3 nodes run" or "1 node runs". */
  String nodesThat(String verb) {
    return nodes == 1 ? "1 node " + verb + "s" : nodes + " nodes " + verb;
  }

  String clientTransport() {
    return transport == null ? ofVariant("synod.transport") : transport;
  }

  /** Whether a restarted node finds its files. */
  boolean durable() {
    return !VariantPlugins.of(variant).with(keys()).forgets();
  }

  /** Whether a node that has lost its memory gets its vote back automatically. */
  boolean readmits() {
    return VariantPlugins.of(variant).countsCrashes()
        && !"false".equals(ofVariant("synod.diskless.auto-rejoin"));
  }

  boolean hasFixedLeader() {
    return VariantPlugins.of(variant).hasFixedLeader();
  }

  /** Whether the quorums work only with the first members. */
  boolean namesAcceptors() {
    return List.of("weighted", "explicit").contains(ofVariant("synod.quorum"));
  }

  private String ofVariant(String key) {
    return variant.defaults().get(key);
  }
}
