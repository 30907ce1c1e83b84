package io.synod.tools.demo;

import io.synod.commands.node.VariantPlugins;
import io.synod.runtime.config.Variant;
import io.synod.server.kv.KeyValueMachine;
import io.synod.tools.scenario.Nodes;
import io.synod.tools.scenario.Run;
import io.synod.tools.workload.KeyRing;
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
    return IntStream.range(0, groups).mapToObj(DemoPlan::group).toList();
  }

  /** The groups get the keys in turn. Single nodes are one group. */
  String groupOf(String key) {
    return group(KeyRing.numberOf(key) % Math.max(1, groups));
  }

  private static String group(int number) {
    return "group-" + number;
  }

  Nodes nodesIn(Run run) {
    return run.nodes(nodes).named(CLUSTER).keys(keys()).machines(KeyValueMachine::new);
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
