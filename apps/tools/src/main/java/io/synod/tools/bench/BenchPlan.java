package io.synod.tools.bench;

import io.synod.api.plugin.VariantNames;
import io.synod.commands.site.SiteLayout;
import io.synod.register.proposer.RegisterSettings;
import io.synod.runtime.config.Variant;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.Deployment;
import io.synod.tools.load.Traffic;
import io.synod.tools.report.Row;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The options of a measurement.
 *
 * @param millis the length of one measurement
 * @param megabits what each node may send to the others in a second; 0 for no limit
 */
public record BenchPlan(
    String variant, int nodes, List<Integer> outstanding, int payload, long millis, int rounds,
    boolean durable, Deployment deployment, boolean reads, boolean chain, int megabits,
    SiteLayout sites) {

  /** How commands are submitted. */
  enum Via {
    /** At the leader's node in this process, as by a program that embeds it. */
    node,
    /** By a client over a TCP connection. */
    client,
    /** By Redis clients at the port of a server. */
    redis
  }

  public String system() {
    return "synod-" + VariantNames.wellKnown(variant == null ? Variant.DEFAULT : variant)
        + (chain ? "-chain" : "")
        + (deployment.remote() ? "-client" : "") + (deployment.tls() ? "-tls" : "");
  }

  /** The same at the leader's node, without TLS and without a chain; in sites, with majorities. */
  BenchPlan baseline() {
    return new BenchPlan(
        sites.isEmpty() ? variant : null, nodes, outstanding, payload, millis, rounds, durable,
        new Deployment(false, false, deployment.delayMillis(), deployment.thinkMillis()), reads,
        false, megabits, sites);
  }

  /** How long the JVM may compile before the first round. */
  public long compileMillis() {
    return ClosedLoop.warmUpFor(millis() * rounds);
  }

  /** The length of one measurement, rounded up. */
  public int seconds() {
    return (int) Math.ceil(millis / 1e3);
  }

  /** Begins a row of results with what was measured. */
  public Row row(String system, int commands, int bytes) {
    return new Row().put("system", "system", system).put("durable", "durable", durable)
        .put("outstanding", "outstanding", commands).put("payload", "payload", bytes);
  }

  /** How long each load runs before it is measured. */
  public long warmUpMillis() {
    return Traffic.isTrial(millis) ? millis : Math.max(1_000, millis / 3);
  }

  public Map<String, String> keys() {
    Map<String, String> keys = new LinkedHashMap<>();
    if (variant != null) {
      keys.put("synod.variant", variant);
    }
    if (chain) {
      keys.put(RegisterSettings.PHASE2.key(), RegisterSettings.CHAIN);
    }
    if (!durable) {
      keys.put("synod.storage", "memory");
    }
    return keys;
  }
}
