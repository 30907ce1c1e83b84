package io.synod.tools.bench;

import io.synod.api.plugin.VariantNames;
import io.synod.runtime.config.Variant;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The options of a measurement. */
public record BenchPlan(
    String variant, int nodes, List<Integer> outstanding, int payload, int seconds, int rounds,
    boolean durable, Via via, boolean reads, Path directory) {
  public static final String CLUSTER = "bench";

  /** How commands are submitted. */
  enum Via {
    /** At the leader's node in this process, as by a program that embeds it. */
    node,
    /** By a client over a TCP connection. */
    client
  }

  public String system() {
    return "synod-" + VariantNames.wellKnown(variant == null ? Variant.DEFAULT : variant)
        + (via == Via.client ? "-client" : "");
  }

  /** How long each load runs before it is measured. */
  public long warmUpMillis() {
    return Math.max(1_000, seconds * 1_000L / 3);
  }

  public Map<String, String> keys() {
    Map<String, String> keys = new LinkedHashMap<>();
    if (variant != null) {
      keys.put("synod.variant", variant);
    }
    if (!durable) {
      keys.put("synod.storage", "memory");
    }
    return keys;
  }
}
