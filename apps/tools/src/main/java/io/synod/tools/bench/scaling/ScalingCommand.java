package io.synod.tools.bench.scaling;

import io.synod.server.cli.ExitCodes;
import io.synod.server.cli.JsonLine;
import io.synod.server.cli.Progress;
import io.synod.tools.cluster.Directories;
import io.synod.tools.cluster.NodeLogs;
import io.synod.tools.load.ClosedLoop;
import io.synod.tools.load.StolenTime;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Picture;
import io.synod.tools.report.Series;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ScheduledExecutorService;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code synod bench scaling}. Runs on the command line's thread and blocks it until the
 * measurements end.
 */
@Command(name = "scaling", mixinStandardHelpOptions = true, sortOptions = false,
    description = {
      "Measures how the speed depends on command size, nodes, connections, time and state size.",
      "The state grows to 1 GiB, or less if memory is scarce. Draws a chart of each series.",
      ""},
    footer = {"", "Example: synod bench scaling --only sizes,nodes"})
public final class ScalingCommand implements Callable<Integer> {
  /** The available series. */
  enum What { sizes, nodes, connections, time, state }

  private static final Picture PICTURE = new Picture(Picture.Style.TWO_AXES, "", 760, 340);

  @Option(names = "--only", paramLabel = "LIST", split = ",",
      description = "series to measure, from: ${COMPLETION-CANDIDATES} (default: all)")
  private List<What> only = List.of(What.values());

  @Option(names = "--seconds", paramLabel = "S", defaultValue = "5",
      description = "seconds of each measurement (default: ${DEFAULT-VALUE})")
  private int seconds;

  @Option(names = "--minutes", paramLabel = "M", defaultValue = "10",
      description = "minutes under load for 'time' (default: ${DEFAULT-VALUE})")
  private int minutes;

  @Option(names = "--plot", paramLabel = "FILE", defaultValue = "bench-scaling.png",
      description = "file for the charts (default: ${DEFAULT-VALUE})")
  private Path plot;

  @Option(names = "--directory", paramLabel = "DIR",
      description = "where the nodes keep their files; they are deleted at the end (default: the"
          + " system's temporary directory)")
  private Path parent;

  @Option(names = "--json", description = "prints one JSON object as the last line")
  private boolean json;

  @Spec
  private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InterruptedException {
    NodeLogs.errorsOnly();
    StolenTime start = StolenTime.now();
    Path directory = Directories.temporary("--directory", parent, "synod-scaling-");
    List<Series> measured = new ArrayList<>();
    ScheduledExecutorService later = ClosedLoop.retries();
    try (Progress progress = Progress.onTerminal(false)) {
      LoadSeries load = new LoadSeries(directory, seconds, progress, later);
      for (What what : only) {
        measured.add(switch (what) {
          case sizes -> load.sizes();
          case nodes -> load.nodes();
          case connections -> new ConnectionSeries(directory, seconds, progress).run();
          case time -> load.time(minutes);
          case state -> new LargeStateSeries(directory, seconds, progress, later).run();
        });
      }
    } finally {
      later.shutdownNow();
      Directories.delete(directory);
    }
    PICTURE.write(plot, measured, 2);
    PrintWriter out = spec.commandLine().getOut();
    if (json) {
      new JsonLine().put("results", measured.stream().map(Series::fields).toList()).print(out);
    } else {
      for (Series series : measured) {
        out.println(series.title());
        series.table(figure -> Numbers.text(figure, figure >= 100 ? 0 : 1)).print(out);
        out.println();
      }
      out.println("charts: " + plot);
      out.println(StolenTime.now().describeSince(start));
      out.flush();
    }
    return ExitCodes.DONE;
  }
}
