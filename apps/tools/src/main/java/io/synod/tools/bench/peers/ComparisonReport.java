package io.synod.tools.bench.peers;

import io.synod.tools.load.StolenTime;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Picture;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.report.Series;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;

/** Collects the results of a comparison, and makes its tables and charts. For one thread. */
public final class ComparisonReport {
  private static final Picture BARS = new Picture(Picture.Style.BARS, "× Synod", 1_000, 560);
  private static final Picture CURVES = new Picture(
      Picture.Style.LOG_LOG_CURVES, "ms from when a command was due", 600, 480);

  /** A row for each round, by load and system. */
  private final Map<Load, Map<String, List<Row>>> samples = new LinkedHashMap<>();
  private final Map<String, List<Row>> warmUps = new LinkedHashMap<>();
  private final Map<Load, List<Double>> limits = new LinkedHashMap<>();
  private final Map<String, String> leftOut = new LinkedHashMap<>();
  private final List<String> failures = new ArrayList<>();
  private final boolean durable;
  private final Path barsFile;
  private final Path curvesFile;

  /** The bars are for throughput, and the curves for latency against the offered load. */
  public ComparisonReport(boolean durable, Path barsFile, Path curvesFile) {
    this.durable = durable;
    this.barsFile = barsFile;
    this.curvesFile = curvesFile;
  }

  void add(String system, Load load, Row round) {
    samples.computeIfAbsent(load, first -> new LinkedHashMap<>())
        .computeIfAbsent(system, first -> new ArrayList<>()).add(round);
  }

  void addWarmUp(String system, Row round) {
    warmUps.computeIfAbsent(system, first -> new ArrayList<>()).add(round);
  }

  void addLimit(Load load, double round) {
    limits.computeIfAbsent(load, first -> new ArrayList<>()).add(round);
  }

  void leaveOut(String system, String why) {
    leftOut.put(system, why);
  }

  void fail(String why) {
    failures.add(why);
  }

  Report report() {
    List<Row> results = new ArrayList<>();
    List<Row> conditions = new ArrayList<>();
    List<Row> ratios = new ArrayList<>();
    samples.forEach((load, systems) -> {
      systems.forEach((system, rounds) -> results.add(medians(load, system, rounds)));
      systems.forEach((system, rounds) -> conditions.add(conditions(load, system, rounds)));
      againstBest(load, systems).ifPresent(ratios::add);
    });
    List<Row> first = new ArrayList<>();
    warmUps.forEach((system, rounds) -> first.add(new Row().put("system", "system", system)
        .put("warmUpSeconds", "first warm-up, s", Math.round(median(rounds, "warmUp")))
        .put("nearlySeconds", "80 % of its speed after, s", Math.round(median(rounds, "nearly")))
        .put("level", "stable", isLevel(rounds))));
    Report report = Report.of(results).put("leftOut", leftOut).put("ratioToBestOther", ratios)
        .put("firstWarmUps", first).put("failures", failures).line("").table(conditions)
        .line("stolen: time that the host gave to other virtual machines; above "
            + StolenTime.MAX_PERCENT + " %, repeat the run later").line("");
    if (!first.isEmpty()) {
      report.table(first).line("");
    }
    if (!ratios.isEmpty()) {
      report.line("Synod as a multiple of the best other system:").table(ratios).line("");
    }
    addLimits(report);
    warn(report);
    drawBars(report);
    drawCurves(report);
    return report.require(failures.isEmpty());
  }

  private static Row about(Load load, Row row) {
    return row.show("load", load).put("load", load.kind().name())
        .put("outstanding", load.hasRate() ? null : load.number())
        .put("rate", load.hasRate() ? load.number() : null).put("payload", load.payload());
  }

  private Row medians(Load load, String system, List<Row> rounds) {
    return about(load, new Row().put("system", "system", system).put("durable", durable))
        .put("throughput", "commands/s", Math.round(median(rounds, "throughput")))
        .put("p50Micros", "p50 µs", median(rounds, "p50"))
        .put("p99Micros", "p99 µs", median(rounds, "p99"))
        .put("p999Micros", median(rounds, "p999"))
        .put("cpuMicrosPerCommand", "cpu µs", median(rounds, "cpu"))
        .put("stolenPercent", median(rounds, "stolen"))
        .put("failed", failed(rounds))
        .put("warmUpSeconds", Math.round(median(rounds, "warmUp")))
        .put("level", isLevel(rounds)).put("overloaded", isOverloaded(rounds))
        .show("state",
            isOverloaded(rounds) ? "overloaded" : isLevel(rounds) ? "stable" : "not stable");
  }

  /** A table of its own, because one with all figures would be too wide. */
  private static Row conditions(Load load, String system, List<Row> rounds) {
    return new Row().show("system", system).show("load", load)
        .show("warm-up s", Math.round(median(rounds, "warmUp"))).show("failed", failed(rounds))
        .show("stolen %", median(rounds, "stolen"));
  }

  private static long failed(List<Row> rounds) {
    return Row.column(rounds, "failed").stream().mapToLong(Double::longValue).sum();
  }

  /**
   * Each figure has its own best system. Those of an overloaded one mean nothing, so a load that
   * only others can bear has a row without ratios.
   */
  private static Optional<Row> againstBest(Load load, Map<String, List<Row>> systems) {
    Map<String, List<Row>> others = new LinkedHashMap<>(systems);
    List<Row> own = others.remove(SynodSystem.NAME);
    others.values().removeIf(rounds -> !keepsUp(rounds));
    if (own == null || others.isEmpty()) {
      return Optional.empty();
    }
    BiFunction<String, BinaryOperator<Double>, Double> ratio = (name, better) ->
        !keepsUp(own) ? null : median(own, name) / others.values().stream()
            .map(rounds -> median(rounds, name)).reduce(better).orElseThrow();
    Row row = about(load, new Row()).put("overloaded", isOverloaded(own))
        .put("throughput", "throughput", ratio.apply("throughput", Math::max));
    if (!keepsUp(own)) {
      row.as(isOverloaded(own) ? "overloaded" : "no answers");
    }
    return Optional.of(row
        .put("p50", "median latency", ratio.apply("p50", Math::min))
        .put("p99", "p99 latency", ratio.apply("p99", Math::min))
        .put("cpu", "processor time", ratio.apply("cpu", Math::min))
        .put("level", "all stable",
            isLevel(own) && others.values().stream().allMatch(ComparisonReport::isLevel))
        .put("stolenPercent", "stolen %", systems.values().stream()
            .mapToDouble(rounds -> median(rounds, "stolen")).max().orElseThrow()));
  }

  private void addLimits(Report report) {
    List<Row> rows = new ArrayList<>();
    limits.forEach((load, rounds) -> {
      LoadLimit limit = LoadLimit.of(load, durable).orElseThrow();
      if (samples.containsKey(load) && hasAnswers(load, SynodSystem.NAME)) {
        double own = median(rounds(load, SynodSystem.NAME), limit.figure);
        double best = Numbers.median(rounds);
        rows.add(about(load, new Row()).put("limit", "limit", limit.description)
            .put("unit", "figure", limit.unit).put("ofLimit", "of the limit", Math.round(best))
            .put("ofSynod", "of Synod", Math.round(own))
            .put("ratio", "ratio", Numbers.hundredths(own / best)));
      }
    });
    report.put("ratioToLimit", rows);
    if (!rows.isEmpty()) {
      report.line("Synod beside what this machine allows:").table(rows).line("");
    }
  }

  private void warn(Report report) {
    for (String system : systems(samples.keySet())) {
      List<String> cold = new ArrayList<>();
      if (!isLevel(warmUps.getOrDefault(system, List.of()))) {
        cold.add("first warm-up");
      }
      samples.keySet().stream().filter(load -> !isLevel(rounds(load, system)))
          .forEach(load -> cold.add(load.toString()));
      if (!cold.isEmpty()) {
        report.line(system + " did not become stable within the limit (" + String.join("; ", cold)
            + "), so it may be faster than shown; see --warm-up");
      }
    }
    leftOut.forEach((name, why) -> report.line(name + " is left out: " + why));
    failures.forEach(report::line);
  }

  private void drawBars(Report report) {
    List<Load> loads = samples.keySet().stream()
        .filter(load -> !load.hasRate() && hasAnswers(load, SynodSystem.NAME)).toList();
    List<Row> bars = new ArrayList<>();
    for (Load load : loads) {
      Row bar = new Row().show("commands outstanding × size", load);
      double own = median(rounds(load, SynodSystem.NAME), "throughput");
      systems(loads).forEach(system -> bar.show(system,
          hasAnswers(load, system) ? median(rounds(load, system), "throughput") / own : 0));
      bars.add(bar);
    }
    if (systems(loads).size() > 1) {
      Series series = new Series("Commands per second, as a multiple of Synod's", bars);
      report.chart(barsFile, BARS, List.of(series), 1).line("chart: " + barsFile);
    }
  }

  private void drawCurves(Report report) {
    List<Load> rates = samples.keySet().stream().filter(Load::hasRate)
        .sorted(Comparator.comparingInt(Load::number)).toList();
    if (!systems(rates).isEmpty()) {
      List<Series> both =
          List.of(curves("Median latency", "p50", rates), curves("p99 latency", "p99", rates));
      report.chart(curvesFile, CURVES, both, 2).line("chart: " + curvesFile);
    }
  }

  private Series curves(String title, String figure, List<Load> rates) {
    List<Row> points = new ArrayList<>();
    for (Load load : rates) {
      Row point = new Row().show("offered commands per second", load.number());
      for (String system : systems(rates)) {
        point.show(legend(system, rates),
            hasAnswers(load, system) ? median(rounds(load, system), figure) / 1_000 : null);
      }
      points.add(point);
    }
    return new Series(title, points);
  }

  /** An overload is a system's limit only if it bears none of the higher {@code rates}. */
  String legend(String system, List<Load> rates) {
    String limit = "";
    for (Load rate : rates) {
      if (hasAnswers(rate, system) && keepsUp(rounds(rate, system))) {
        limit = "";
      } else if (limit.isEmpty() && isOverloaded(rounds(rate, system))) {
        limit = ", overloaded at " + Numbers.whole(rate.number());
      }
    }
    return system + limit;
  }

  /** Those that have answered under one of these loads. */
  private List<String> systems(Collection<Load> loads) {
    return loads.stream().flatMap(load -> samples.get(load).keySet().stream()
        .filter(system -> hasAnswers(load, system))).distinct().toList();
  }

  private List<Row> rounds(Load load, String system) {
    return samples.get(load).getOrDefault(system, List.of());
  }

  private boolean hasAnswers(Load load, String system) {
    return !rounds(load, system).isEmpty() && median(rounds(load, system), "throughput") > 0;
  }

  private static boolean keepsUp(List<Row> rounds) {
    return !isOverloaded(rounds) && median(rounds, "throughput") > 0;
  }

  private static boolean isLevel(List<Row> rounds) {
    return rounds.stream().allMatch(round -> round.is("level"));
  }

  /** In so many rounds that the median latency is that of an overload. */
  private static boolean isOverloaded(List<Row> rounds) {
    long overloaded = rounds.stream().filter(round -> round.is("overloaded")).count();
    return overloaded > 0 && 2 * overloaded >= rounds.size();
  }

  private static double median(List<Row> rounds, String name) {
    return Numbers.median(Row.column(rounds, name));
  }
}
