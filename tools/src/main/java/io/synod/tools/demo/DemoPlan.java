package io.synod.tools.demo;

import io.synod.runtime.config.Variant;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** The options of the demo; null where the variant decides. */
record DemoPlan(
    String variant, int nodes, int seconds, int clients, String storage, String transport,
    Path directory, String witness) {
  static final String CLUSTER = "demo";
  private static final String NETTY = "netty";

  Map<String, String> keys() {
    Map<String, String> keys = new LinkedHashMap<>();
    keys.put("synod.variant", variant);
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
    return transport == null ? NETTY : transport;
  }

  /** Whether a restarted node finds its files. */
  boolean durable() {
    return !"memory".equals(storage == null ? ofVariant("synod.storage") : storage);
  }

  /** Whether a node that has lost its memory gets its vote back automatically. */
  boolean readmits() {
    return "diskless".equals(variant);
  }

  /** Whether a separate group keeps the configurations. */
  boolean asksMaster() {
    return "master".equals(ofVariant("synod.reconfig"));
  }

  private String ofVariant(String key) {
    return Variant.named(variant).map(known -> known.defaults().get(key)).orElse("");
  }
}
