package io.synod.tools.bench.scaling;

import io.synod.tools.report.Picture;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.report.Series;
import io.synod.tools.scenario.DirectoryOption;
import io.synod.tools.scenario.NumberOption;
import io.synod.tools.scenario.Run;
import io.synod.tools.scenario.ScenarioRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code synod bench scaling}. Runs on the command line's thread and blocks it until the
 * measurements end.
 */
@Command(name = "scaling", mixinStandardHelpOptions = true, sortOptions = false,
    description = {
      "Measures how the speed depends on command size, nodes, connections, time and state size.",
      "'start' shows how soon new servers reach their speed.",
      "The state grows to 1 GiB, or less if memory is scarce. Draws a chart of each series.",
      ""},
    footer = {"", "Example: synod bench scaling --only sizes,nodes"})
public final class ScalingCommand implements Callable<Integer> {
  /** The available series. */
  enum What { sizes, nodes, connections, time, state, start }

  private static final Picture PICTURE = new Picture(Picture.Style.TWO_AXES, "", 760, 340);

  @Option(names = "--only", paramLabel = "LIST", split = ",",
      description = "series to measure, from: ${COMPLETION-CANDIDATES} (default: all)")
  private List<What> only = List.of(What.values());

  @Mixin
  private final NumberOption seconds =
      NumberOption.seconds(5, "seconds of each measurement").range(0, NumberOption.UNLIMITED)
          .orTrial();

  @Option(names = "--minutes", paramLabel = "M", defaultValue = "10",
      description = "minutes under load for 'time' (default: ${DEFAULT-VALUE})")
  private int minutes;

  @Option(names = "--plot", paramLabel = "FILE", defaultValue = "bench-scaling.png",
      description = "file for the charts (default: ${DEFAULT-VALUE})")
  private Path plot;

  @Mixin
  private final DirectoryOption directory = new DirectoryOption();

  @Mixin
  private final ScenarioRunner runner = new ScenarioRunner();

  @Override
  public Integer call() throws Exception {
    return runner.run(directory, this::measure);
  }

  private Report measure(Run run) throws IOException, InterruptedException {
    List<Series> measured = new ArrayList<>();
    for (What what : only) {
      try (Run part = run.part()) {
        LoadSeries load = new LoadSeries(part, seconds.millis());
        measured.add(switch (what) {
          case sizes -> load.sizes();
          case nodes -> load.nodes();
          case connections ->
              new ConnectionSeries(part, (int) Math.ceil(seconds.withFraction())).measure();
          case time -> load.time(minutes);
          case start -> new StartSeries(part, seconds.millis()).measure();
          case state -> new LargeStateSeries(part, seconds.millis()).measure();
        });
      }
    }
    Report report = new Report().put("results", measured.stream()
        .map(each -> new Row().put("title", each.title()).put("points", each.rows())).toList());
    measured.forEach(series -> report.line(series.title()).table(series.rows()).line(""));
    return report.chart(plot, PICTURE, measured, 2).line("charts: " + plot);
  }
}
