package io.synod.tools.bench;

import io.synod.api.node.NodeObserver;
import io.synod.server.cli.Table;
import io.synod.tools.chart.PngFile;
import java.awt.Color;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.knowm.xchart.CategoryChart;
import org.knowm.xchart.CategoryChartBuilder;
import org.knowm.xchart.style.Styler;

/**
 * Where the time of a command goes: the mean of each part, for each number of outstanding commands.
 * Thread-safe.
 */
final class LatencyParts implements NodeObserver {
  private static final double NANOS_PER_MICRO = 1_000;
  private static final int WIDTH = 800;
  private static final int HEIGHT = 360;

  private final Map<Integer, Sums> all = new LinkedHashMap<>();
  private Sums current = new Sums();

  private static final class Sums {
    private CommandTimes total = CommandTimes.ZERO;
    private long commands;

    double micros(String part) {
      return BenchResult.tenths(
          total.parts().get(part) / NANOS_PER_MICRO / Math.max(1, commands));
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

  synchronized Table table() {
    List<String> header = new ArrayList<>(List.of("outstanding"));
    parts().forEach(part -> header.add(part + " µs"));
    Table table = new Table(header.toArray(String[]::new));
    all.forEach((outstanding, sums) -> {
      List<Object> row = new ArrayList<>(List.of(outstanding));
      parts().forEach(part -> row.add(sums.micros(part)));
      table.row(row.toArray());
    });
    return table;
  }

  private static Set<String> parts() {
    return CommandTimes.ZERO.parts().keySet();
  }

  /** Draws one bar for each load. */
  synchronized void draw(Path file) throws IOException {
    PngFile.write(file, this::chart);
  }

  private CategoryChart chart() {
    CategoryChart chart = new CategoryChartBuilder().width(WIDTH).height(HEIGHT)
        .title("Where the time of a command goes").xAxisTitle("commands outstanding")
        .yAxisTitle("µs (mean)").build();
    chart.getStyler().setStacked(true).setLegendPosition(Styler.LegendPosition.OutsideE)
        .setChartBackgroundColor(Color.WHITE);
    List<String> loads = all.keySet().stream().map(String::valueOf).toList();
    for (String part : parts()) {
      chart.addSeries(part, loads, all.values().stream().map(sums -> sums.micros(part)).toList());
    }
    return chart;
  }
}
