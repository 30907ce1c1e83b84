package io.synod.tools.bench.peers;

import io.synod.server.cli.Table;
import io.synod.tools.load.StolenTime;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Picture;
import io.synod.tools.report.Series;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** The medians of a comparison as a table, as JSON and as a chart. */
public record ComparisonReport(Map<Load, Map<String, Sample>> medians, boolean durable) {
  private static final Picture PICTURE = new Picture(Picture.Style.BARS, "× Synod", 1_000, 560);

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
      systems.forEach((system, sample) -> table.row(load, system,
          Numbers.whole(sample.throughput()), Numbers.whole(sample.p50()),
          Numbers.whole(sample.p99()), Numbers.text(sample.cpu(), 1),
          Numbers.text(sample.stolenPercent(), 1), sample.failed()));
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
    String[] systems = medians.values().iterator().next().keySet().toArray(String[]::new);
    Series series = new Series(
        "Commands per second, as a multiple of Synod's", "commands outstanding × size", systems);
    medians.forEach((load, row) -> series.add(load, Stream.of(systems).mapToDouble(
        system -> row.get(system).throughput() / row.get(systems[0]).throughput()).toArray()));
    PICTURE.write(file, series);
  }
}
