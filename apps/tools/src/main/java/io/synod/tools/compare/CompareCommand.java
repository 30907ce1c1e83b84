package io.synod.tools.compare;

import io.synod.node.variant.VariantText;
import io.synod.runtime.config.CompositionProperties;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.Variant;
import io.synod.runtime.config.cost.CommandCosts;
import io.synod.server.cli.CommandFailedException;
import io.synod.server.cli.ExitCodes;
import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Progress;
import io.synod.server.cli.Tool;
import io.synod.server.command.ConfigurationLoader;
import io.synod.server.command.OptionValues;
import io.synod.server.cost.Costs;
import io.synod.tools.cluster.Directories;
import io.synod.tools.cluster.NodeLogs;
import io.synod.tools.cluster.SynodStarter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code synod compare}. Runs on the command line's thread and blocks it until the end. */
@Command(name = "compare", mixinStandardHelpOptions = true, sortOptions = false,
    description = {
      "Compares variants: their costs, the failures they tolerate, and measurements.",
      "The measurements use real nodes in this process, with files and TCP: the throughput of 64",
      "clients, the median latency of one client, and the longest time without an answer after a",
      "member or the leader has failed.",
      ""},
    footer = {"", "Example: synod compare --variant multi-paxos,paxos,cheap-paxos,disk-paxos"})
public final class CompareCommand implements Tool {
  private static final int MAX_NODES = 9;
  private static final int MAX_SECONDS = 600;

  @Option(names = "--variant", paramLabel = "NAME", split = ",", required = true,
      description = "the variants, separated by commas; each is " + OptionValues.VARIANT_HELP)
  private List<String> variants;

  @Option(names = "--nodes", paramLabel = "N", defaultValue = "3",
      description = "number of nodes, 3 to 9 (default: ${DEFAULT-VALUE})")
  private int nodes;

  @Option(names = "--seconds", paramLabel = "S", defaultValue = "3",
      description = "seconds of each measurement (default: ${DEFAULT-VALUE})")
  private int seconds;

  @Option(names = "--plot", paramLabel = "FILE", defaultValue = "variants.png",
      description = "file for the plot (default: ${DEFAULT-VALUE})")
  private Path plot;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (nodes < 3 || nodes > MAX_NODES || seconds < 1 || seconds > MAX_SECONDS) {
      throw CommandFailedException.usage("expected --nodes from 3 to " + MAX_NODES
          + " and --seconds from 1 to " + MAX_SECONDS);
    }
    Map<String, NodeConfig> configs = new LinkedHashMap<>();
    for (String name : VariantText.list(String.join(",", variants))) {
      Variant variant = OptionValues.variant(name);
      configs.put(variant.name(), config(variant));
    }
    NodeLogs.errorsOnly();
    VariantReport report = new VariantReport(measure(configs));
    report.draw(plot);
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      new JsonLine().put("variants", report.results().stream().map(VariantResult::fields).toList())
          .put("plot", plot.toString()).print(out);
    } else {
      report.print(out);
      out.println();
      out.println("plot: " + plot);
      out.flush();
    }
    return ExitCodes.DONE;
  }

  private NodeConfig config(Variant variant) {
    if (variant.keepsRegisters()) {
      throw CommandFailedException.usage("--variant " + variant.name() + ": it has registers"
          + " instead of a log, and cannot be compared with the others; see docs/variants.md#abd");
    }
    return ConfigurationLoader.checked(variant, nodes, Map.of(), spec.commandLine().getErr());
  }

  private List<VariantResult> measure(Map<String, NodeConfig> configs)
      throws IOException, InterruptedException {
    Path directory = Directories.temporary("synod-compare-");
    try (Progress progress = Progress.onTerminal(json)) {
      progress.show("warming up");
      try (VariantTrial first = trial(configs.keySet().iterator().next(), directory)) {
        first.throughput(seconds);
      }
      List<VariantResult> results = new ArrayList<>();
      for (Map.Entry<String, NodeConfig> each : configs.entrySet()) {
        progress.show("measuring " + each.getKey());
        results.add(measure(each.getKey(), each.getValue(), directory));
      }
      return results;
    } finally {
      Directories.delete(directory);
    }
  }

  /** Each failure happens in a new cluster, because some variants tolerate only one. */
  private VariantResult measure(String variant, NodeConfig config, Path directory)
      throws IOException, InterruptedException {
    Costs costs = Costs.of(config);
    CommandCosts command = costs.command()
        .orElseThrow(() -> CommandFailedException.failed(costs.note().orElseThrow()));
    double latency;
    double throughput;
    long followerPause;
    try (VariantTrial trial = trial(variant, directory)) {
      latency = trial.p50Micros(seconds);
      throughput = trial.throughput(seconds);
      followerPause = trial.pauseMillis(false);
    }
    try (VariantTrial trial = trial(variant, directory)) {
      return new VariantResult(
          variant, command, CompositionProperties.of(config).tolerates(),
          throughput, latency, followerPause, trial.pauseMillis(true));
    }
  }

  private VariantTrial trial(String variant, Path directory)
      throws IOException, InterruptedException {
    return new VariantTrial(
        variant, nodes, Files.createTempDirectory(directory, "trial"), new SynodStarter());
  }
}
