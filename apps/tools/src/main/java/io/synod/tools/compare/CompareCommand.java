package io.synod.tools.compare;

import io.synod.commands.cli.CommandFailedException;
import io.synod.commands.cli.Tool;
import io.synod.commands.cost.Costs;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.commands.node.OptionValues;
import io.synod.node.variant.VariantText;
import io.synod.runtime.config.CompositionProperties;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.config.Variant;
import io.synod.runtime.config.cost.CommandCosts;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Picture;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.report.Series;
import io.synod.tools.scenario.NumberOption;
import io.synod.tools.scenario.Run;
import io.synod.tools.scenario.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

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
  private static final int MAX_SECONDS = 600;
  private static final Picture PICTURE = new Picture(Picture.Style.LABELLED_BARS, "", 400, 250);

  @Option(names = "--variant", paramLabel = "NAME", split = ",", required = true,
      description = "the variants, separated by commas; each is " + OptionValues.VARIANT_HELP)
  private List<String> variants;

  @Mixin
  private final NumberOption nodes = NumberOption.nodes(3);

  @Mixin
  private final NumberOption seconds =
      NumberOption.seconds(3, "seconds of each measurement").range(1, MAX_SECONDS).orTrial();

  @Option(names = "--plot", paramLabel = "FILE", defaultValue = "variants.png",
      description = "file for the plot (default: ${DEFAULT-VALUE})")
  private Path plot;

  @Mixin
  private final ScenarioRunner runner = new ScenarioRunner();

  @Override
  public Integer call() throws Exception {
    Map<String, NodeConfig> configs = new LinkedHashMap<>();
    for (String name : VariantText.list(String.join(",", variants))) {
      Variant variant = OptionValues.variant(name);
      configs.put(variant.name(), config(variant));
    }
    return runner.run(run -> measure(run, configs));
  }

  private NodeConfig config(Variant variant) {
    if (variant.keepsRegisters()) {
      throw CommandFailedException.usage("--variant " + variant.name() + ": it has registers"
          + " instead of a log, and cannot be compared with the others; see docs/variants.md#abd");
    }
    return ConfigurationLoader.checked(variant, nodes.get(), Map.of(), runner.err());
  }

  private Report measure(Run run, Map<String, NodeConfig> configs)
      throws IOException, InterruptedException {
    run.show("warming up");
    try (Run part = run.part()) {
      new VariantTrial(part, configs.keySet().iterator().next(), nodes.get())
          .throughput(seconds.millis());
    }
    List<Row> rows = new ArrayList<>();
    for (Map.Entry<String, NodeConfig> each : configs.entrySet()) {
      run.show("measuring " + each.getKey());
      Row row = costs(each.getKey(), each.getValue());
      addMeasurements(run, each.getKey(), row);
      rows.add(row);
    }
    return new Report().put("variants", rows).put("plot", plot.toString()).table(rows)
        .chart(plot, PICTURE, panels(rows), 4).line("").line("plot: " + plot);
  }

  /** What follows from the configuration. */
  private static Row costs(String variant, NodeConfig config) {
    Costs costs = Costs.of(config);
    CommandCosts command = costs.command()
        .orElseThrow(() -> CommandFailedException.failed(costs.note().orElseThrow()));
    String toDisks = command.accesses() == 0 ? "" : " + " + command.accesses() + " to disks";
    return new Row().put("variant", "variant", variant)
        .put("messageDelays", "message delays", command.messageDelays())
        .put("forcedLogs", "disk syncs", command.forcedLogs())
        .put("messages", "messages", command.messages()).as(command.messages() + toDisks)
        .put("accesses", command.accesses())
        .put("tolerates", "tolerates", CompositionProperties.of(config).tolerates());
  }

  /** Each failure happens in a new cluster, because some variants tolerate only one. */
  private void addMeasurements(Run run, String variant, Row row)
      throws IOException, InterruptedException {
    try (Run part = run.part()) {
      VariantTrial trial = new VariantTrial(part, variant, nodes.get());
      double throughput = trial.throughput(seconds.millis()); // first, because it warms up
      double micros = trial.p50Micros(seconds.millis());
      row.put("throughput", "commands/s", Math.round(throughput))
          .put("p50Micros", Math.round(micros)).show("latency ms", micros / 1_000);
      long pause = trial.pauseMillis(false);
      row.put("followerPauseMillis", "pause: member fails", pause).as(pause + " ms");
    }
    try (Run part = run.part()) {
      long pause = new VariantTrial(part, variant, nodes.get()).pauseMillis(true);
      row.put("leaderPauseMillis", "pause: leader fails", pause).as(pause + " ms");
    }
  }

  private static List<Series> panels(List<Row> rows) {
    return List.of(
        panel("Message delays of a command", rows, row -> row.number("messageDelays")),
        panel("Disk syncs one after the other", rows, row -> row.number("forcedLogs")),
        panel("Messages and accesses to disks", rows,
            row -> row.number("messages") + row.number("accesses")),
        panel("Tolerated failures", rows, row -> row.number("tolerates")),
        panel("Commands per second", rows, row -> row.number("throughput")),
        panel("Latency of one client (ms)", rows, row -> row.number("p50Micros") / 1_000),
        panel("Pause when a member fails (ms)", rows, row -> row.number("followerPauseMillis")),
        panel("Pause when the leader fails (ms)", rows, row -> row.number("leaderPauseMillis")));
  }

  private static Series panel(String title, List<Row> rows, ToDoubleFunction<Row> figure) {
    return new Series(title, rows.stream().map(row -> {
      double value = figure.applyAsDouble(row);
      return new Row().show("", row.fields().get("variant"))
          .show(title, value >= 100 ? Math.rint(value) : Numbers.hundredths(value));
    }).toList());
  }
}
