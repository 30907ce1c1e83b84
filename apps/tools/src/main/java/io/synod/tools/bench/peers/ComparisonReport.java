package io.synod.tools.bench.peers;

import io.synod.server.cli.Table;
import io.synod.tools.chart.PngFile;
import io.synod.tools.load.StolenTime;
import java.awt.Color;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.knowm.xchart.CategoryChart;
import org.knowm.xchart.CategoryChartBuilder;
import org.knowm.xchart.style.Styler;

/** The medians of a comparison as a table, as JSON and as a chart. */
public record ComparisonReport(Map<Load, Map<String, Sample>> medians, boolean durable) {
  private static final int WIDTH = 1_000;
  private static final int HEIGHT = 560;

  /**
   * Prints the results of all systems for each load, and compares this build with the best other
   * system.
   */
  public void print(PrintWriter out) {
    Table table = new Table(
        "load", "system", "commands/s", "p50 µs", "p99 µs", "cpu µs", "stolen %", "failed");
    Table best = new Table(
        "load", "throughput, × the best other", "p99, × the best other", "cpu, × the best other");
    medians.forEach((load, systems) -> {
      systems.forEach((system, sample) -> table.row(load, system, whole(sample.throughput()),
          whole(sample.p50()), whole(sample.p99()), tenths(sample.cpu()),
          tenths(sample.stolenPercent()), sample.failed()));
      if (systems.size() > 1) {
        best.row(load, ratio(systems, Sample::throughput, true),
            ratio(systems, Sample::p99, false), ratio(systems, Sample::cpu, false));
      }
    });
    table.print(out);
    out.println("stolen: time that the host gave to other virtual machines; above "
        + StolenTime.MAX_PERCENT + " %, repeat the run later");
    out.println();
    best.print(out);
  }

  private static String whole(double value) {
    return String.format(Locale.ROOT, "%,.0f", value);
  }

  private static String tenths(double value) {
    return String.format(Locale.ROOT, "%,.1f", value);
  }

  private static String ratio(
      Map<String, Sample> systems, ToDoubleFunction<Sample> figure, boolean highest) {
    List<Sample> others = new ArrayList<>(systems.values());
    double own = figure.applyAsDouble(others.remove(0));
    var figures = others.stream().mapToDouble(figure);
    double best = (highest ? figures.max() : figures.min()).orElseThrow();
    return String.format(Locale.ROOT, "%.2f", own / best);
  }

  /** One JSON object for each load and system. */
  public List<Map<String, Object>> fields() {
    List<Map<String, Object>> all = new ArrayList<>();
    medians.forEach((load, systems) -> systems.forEach((system, sample) -> {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("system", system);
      fields.put("durable", durable);
      fields.put("outstanding", load.outstanding());
      fields.put("payload", load.payload());
      fields.put("throughput", Math.round(sample.throughput()));
      fields.put("p50Micros", sample.p50());
      fields.put("p99Micros", sample.p99());
      fields.put("p999Micros", sample.p999());
      fields.put("cpuMicrosPerCommand", sample.cpu());
      fields.put("stolenPercent", sample.stolenPercent());
      fields.put("failed", sample.failed());
      all.add(fields);
    }));
    return all;
  }

  /** Draws the throughput for each load, relative to this build. */
  public void draw(Path file) throws IOException {
    PngFile.write(file, this::chart);
  }

  private CategoryChart chart() {
    CategoryChart chart = new CategoryChartBuilder().width(WIDTH).height(HEIGHT)
        .title("Commands per second, as a multiple of Synod's")
        .xAxisTitle("commands outstanding × size").yAxisTitle("× Synod").build();
    chart.getStyler().setLegendPosition(Styler.LegendPosition.OutsideE)
        .setChartBackgroundColor(Color.WHITE);
    List<String> loads = medians.keySet().stream().map(Load::toString).toList();
    List<String> systems = List.copyOf(medians.values().iterator().next().keySet());
    for (String system : systems) {
      chart.addSeries(system, loads, medians.values().stream().map(row ->
          row.get(system).throughput() / row.get(systems.get(0)).throughput()).toList());
    }
    return chart;
  }
}
