package io.synod.tools.bench;

import io.synod.api.node.NodeObserver;
import io.synod.server.cli.Table;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Picture;
import io.synod.tools.report.Series;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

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

  Table table() {
    return series().table(String::valueOf);
  }

  /** Draws one bar for each load. */
  void draw(Path file) throws IOException {
    PICTURE.write(file, series());
  }

  private synchronized Series series() {
    Set<String> parts = CommandTimes.ZERO.parts().keySet();
    Series series = new Series("Where the time of a command goes", "outstanding",
        parts.stream().map(part -> part + " µs").toArray(String[]::new));
    all.forEach((outstanding, sums) ->
        series.add(outstanding, parts.stream().mapToDouble(sums::micros).toArray()));
    return series;
  }
}
