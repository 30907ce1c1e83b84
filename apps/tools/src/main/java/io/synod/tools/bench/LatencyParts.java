package io.synod.tools.bench;

import io.synod.api.node.NodeObserver;
import io.synod.api.node.NodeObserver.CommandTimes;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Picture;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.report.Series;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Where the time of a command goes: the mean of each part, for each number of outstanding commands.
 * Thread-safe.
 */
final class LatencyParts implements NodeObserver {
  private static final double NANOS_PER_MICRO = 1_000;
  private static final Picture PICTURE =
      new Picture(Picture.Style.STACKED_BARS, "µs (mean)", 800, 360);

  private final Map<Integer, Sums> all = new LinkedHashMap<>();
  private Sums current = new Sums();

  private static final class Sums {
    private CommandTimes total = CommandTimes.ZERO;
    private long commands;

    double micros(String part) {
      return Numbers.tenths(total.parts().get(part) / NANOS_PER_MICRO / Math.max(1, commands));
    }
  }

  /** The commands from now on belong to this load. */
  synchronized void begin(int outstanding) {
    current = all.computeIfAbsent(outstanding, n -> new Sums());
  }

  /** The commands from now on are not measured. */
  synchronized void end() {
    current = new Sums();
  }

  @Override
  public synchronized void command(CommandTimes times) {
    current.total = current.total.plus(times);
    current.commands++;
  }

  /** Adds a table, and a chart with one bar for each load. */
  synchronized void addTo(Report report, Path chart) {
    List<Row> rows = new ArrayList<>();
    all.forEach((outstanding, sums) -> {
      Row row = new Row().show("outstanding", outstanding);
      for (String part : CommandTimes.ZERO.parts().keySet()) {
        row.show(part + " µs", sums.micros(part)).as("" + sums.micros(part));
      }
      rows.add(row);
    });
    report.table(rows)
        .chart(chart, PICTURE, List.of(new Series("Where the time of a command goes", rows)), 1);
  }
}
