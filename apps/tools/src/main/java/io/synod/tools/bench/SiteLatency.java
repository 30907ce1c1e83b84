package io.synod.tools.bench;

import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.node.ClusterLayout;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.commands.node.OptionValues;
import io.synod.commands.site.Latencies;
import io.synod.runtime.config.CompositionProperties;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.Variant;
import io.synod.testkit.cluster.RealCluster;
import io.synod.tools.cluster.LocalCluster;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.Stretch;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Row;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

/**
 * Measures one command at a time in each site, next to what {@code explain} predicts. The leader is
 * where {@code explain} advises. For one thread; blocks.
 */
final class SiteLatency {
  private static final double THOUSAND = 1e3;

  private final BenchPlan plan;
  private final Latencies predicted;
  private final NodeId leader;
  private final Map<String, Stretch> measured = new TreeMap<>();

  SiteLatency(BenchPlan plan) {
    this.plan = plan;
    NodeConfig config = ConfigurationLoader.checked(new ClusterLayout(
        OptionValues.variant(plan.variant() == null ? Variant.DEFAULT : plan.variant()),
        plan.nodes(), plan.sites()), Map.of(), new PrintWriter(Writer.nullWriter()));
    Configuration members = config.initialConfiguration();
    this.predicted =
        new Latencies(members, CompositionProperties.quorums(config), plan.sites().distances());
    this.leader = predicted.bestLeader();
  }

  /** Moves the leadership to its place, and returns that node. */
  int lead(LocalCluster cluster) throws InterruptedException {
    int wanted = RealCluster.index(leader.name());
    try {
      if (cluster.awaitLeader() != wanted) {
        cluster.node(wanted).membership().transferLeadership(leader).toCompletableFuture().join();
      }
    } catch (CompletionException e) {
      throw CommandFailedException.failed(e.getCause().getMessage(), e);
    }
    return wanted;
  }

  void measureRound(LocalCluster cluster) throws InterruptedException {
    int leading = lead(cluster);
    for (String site : predicted.sites()) {
      int node = plan.sites().of(leading).equals(site) ? leading : IntStream.range(0, plan.nodes())
          .filter(i -> plan.sites().of(i).equals(site) && !cluster.isAuxiliary(i)).findFirst()
          .orElseThrow();
      measured.merge(site, new ClosedLoop(cluster.node(node)::submit, 1, plan.payload())
          .run(plan.warmUpMillis(), plan.millis()), Stretch::plus);
    }
  }

  List<Row> rows() {
    List<Row> rows = new ArrayList<>();
    measured.forEach((site, stretch) -> {
      Duration time = predicted.from(site, leader).orElseThrow();
      rows.add(new Row().put("quorum", "quorums", predicted.members().quorum())
          .put("leader", "leader", leader.name()).put("site", "commands in", site)
          .put("predictedMillis", "predicted ms",
              Numbers.tenths(time.toNanos() / THOUSAND / THOUSAND))
          .put("p50Millis", "p50 ms", Numbers.tenths(stretch.micros(50) / THOUSAND))
          .put("p99Millis", "p99 ms", Numbers.tenths(stretch.micros(99) / THOUSAND)));
    });
    return rows;
  }
}
