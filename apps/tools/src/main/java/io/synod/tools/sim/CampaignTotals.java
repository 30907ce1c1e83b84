package io.synod.tools.sim;

import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Table;
import io.synod.testkit.oracle.Aspect;
import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.MissedFaults;
import io.synod.testkit.simulator.Scenario;
import io.synod.testkit.simulator.SimulationReport;
import io.synod.tools.mix.Meetings;
import io.synod.tools.mix.Mixture;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sums over all runs, in total and by variant. One thread adds the runs, in the order of seeds. */
final class CampaignTotals {
  /** A longer list of failing seeds would not help to understand a build. */
  private static final int MAX_LISTED = 200;

  private final Map<String, Sum> variants = new LinkedHashMap<>();
  private final Sum all = new Sum();
  private final MissedFaults missed;
  private final Optional<Meetings> meetings;
  private final Causes causes = new Causes();
  private double wallSeconds;
  private final List<Map<String, Object>> failing = new ArrayList<>();
  private final List<Map<String, Object>> partlyChecked = new ArrayList<>();
  private FinishedRun first;
  private FinishedRun firstFailing;

  CampaignTotals(Scenario asked, boolean mix) {
    this.meetings = mix ? Optional.of(new Meetings()) : Optional.empty();
    this.missed = new MissedFaults(asked);
  }

  MissedFaults missed() {
    return missed;
  }

  void add(FinishedRun run) {
    SimulationReport report = run.report();
    all.add(run);
    meetings.ifPresent(
        pairs -> pairs.add(new Mixture(report.seed()).used(run.simulation(), report)));
    String variant = meetings.isPresent() ? "mix" : report.variant();
    missed.add(variant, report);
    first = first == null ? run : first;
    variants.computeIfAbsent(variant, v -> new Sum()).add(run);
    if (!report.fullyChecked()) {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("variant", report.variant());
      fields.put("seed", report.seed());
      fields.put("exemptions", report.exemptions().keySet().stream().sorted().toList());
      partlyChecked.add(fields);
    }
    if (report.firstViolation().isPresent()) {
      firstFailing = firstFailing == null ? run : firstFailing;
      noteFailing(report);
      causes.add(report.seed(), report.firstViolation().get());
    }
  }

  private void noteFailing(SimulationReport report) {
    if (failing.size() < MAX_LISTED) {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("variant", report.variant());
      fields.put("seed", report.seed());
      fields.put("property", report.property());
      fields.put("aspect", aspect(report));
      meetings.ifPresent(any -> fields.put("features", new Mixture(report.seed()).toString()));
      failing.add(fields);
    }
  }

  private static String aspect(SimulationReport failed) {
    return failed.firstViolation().orElseThrow().aspect().label();
  }

  /** Sets the duration of the whole campaign, on any number of cores. */
  void took(double seconds) {
    wallSeconds = seconds;
  }

  long seeds() {
    return all.seeds;
  }

  long violations() {
    return all.violations;
  }

  /** The first run, or null. */
  FinishedRun first() {
    return first;
  }

  /** The first failing run, or null. */
  FinishedRun firstFailing() {
    return firstFailing;
  }

  /** Prints every failing seed if there are several; the first one is described elsewhere. */
  void printFailing(PrintWriter out) {
    if (failing.size() > 1) {
      Table table = new Table("variant", "seed", "property", "aspect");
      failing.forEach(one ->
          table.row(one.get("variant"), one.get("seed"), one.get("property"), one.get("aspect")));
      table.print(out);
      out.println();
      causes.print(out);
      out.println();
    }
  }

  /** Prints the sums, the faults that have happened, and all exemptions of the oracles. */
  void printTable(PrintWriter out) {
    printSums(out);
    Map<String, Tally> happened = new LinkedHashMap<>(all.faults);
    happened.values().removeIf(tally -> tally.runs == 0);
    if (!happened.isEmpty()) {
      print(out, "fault that happened", happened);
    }
    printImpossible(out);
    print(out, "exemption of an oracle", all.exemptions);
    if (!partlyChecked.isEmpty()) {
      Table table = new Table("variant", "seed that is not fully checked", "exemptions");
      partlyChecked.forEach(
          one -> table.row(one.get("variant"), one.get("seed"), one.get("exemptions")));
      out.println();
      table.print(out);
    }
    meetings.ifPresent(pairs -> pairs.print(out));
  }

  /** One line for each reason. */
  private void printImpossible(PrintWriter out) {
    Map<String, List<String>> variantsByLine = new LinkedHashMap<>();
    missed.impossible().forEach((variant, reasons) -> reasons.keySet().stream()
        .collect(Collectors.groupingBy(reasons::get, LinkedHashMap::new, Collectors.joining(", ")))
        .forEach((why, kinds) -> variantsByLine
            .computeIfAbsent(kinds + " (" + why + ")", first -> new ArrayList<>()).add(variant)));
    if (!variantsByLine.isEmpty()) {
      out.println();
    }
    variantsByLine.forEach(
        (line, names) -> out.println("cannot apply to " + String.join(", ", names) + ": " + line));
  }

  private void print(PrintWriter out, String what, Map<String, Tally> tallies) {
    Table table = new Table(what, "runs", "times", "% of runs");
    tallies.forEach((name, tally) -> table.row(name, tally.runs, tally.times,
        String.format(Locale.ROOT, "%.1f", percent(tally))));
    out.println();
    table.print(out);
  }

  /** With a column per variant if there are several. */
  private void printSums(PrintWriter out) {
    List<String> header = new ArrayList<>(List.of("what"));
    List<Map<String, Object>> columns = new ArrayList<>();
    if (variants.size() > 1) {
      header.addAll(variants.keySet());
      variants.values().forEach(sum -> columns.add(sum.counts()));
    }
    header.add(columns.isEmpty() ? "value" : "all");
    Map<String, Object> sums = all.rows(wallSeconds);
    columns.add(sums);
    Table table = new Table(header.toArray(String[]::new));
    sums.keySet().forEach(what -> table.row(
        Stream.concat(Stream.of(what), columns.stream().map(each -> each.get(what))).toArray()));
    table.print(out);
  }

  /** The JSON fields that the command line promises. */
  JsonLine json() {
    SimulationReport failing = firstFailing == null ? null : firstFailing.report();
    JsonLine line = new JsonLine()
        .put("seeds", all.seeds)
        .put("violations", all.violations)
        .put("violationsOf", all.aspects())
        .put("notFullyChecked", all.notFullyChecked)
        .put("notFullyCheckedSeeds", partlyChecked)
        .put("faults", fields(all.faults))
        .put("impossibleFaults", missed.impossible())
        .put("exemptions", fields(all.exemptions))
        .put("firstFailingSeed", failing == null ? null : failing.seed())
        .put("firstFailingVariant", failing == null ? null : failing.variant())
        .put("property", failing == null ? null : failing.property())
        .put("aspect", failing == null ? null : aspect(failing))
        .put("failing", this.failing)
        .put("causes", causes.fields())
        .put("simulatedSeconds", all.simulatedSeconds)
        .put("wallSeconds", wallSeconds)
        .put("cpuSeconds", all.cpuSeconds)
        .put("commands", all.commands)
        .put("crashes", all.crashes)
        .put("partitions", all.partitions)
        .put("reconfigurations", all.reconfigurations)
        .put("elections", all.elections)
        .put("events", all.events)
        .put("eventsPerSecond", all.eventsPerSecond())
        .put("seedsPerMinute", all.seedsPerMinute(wallSeconds))
        .put("realTimeRatio", all.realTimeRatio())
        .put("traceHash", all.hash());
    Map<String, Object> byVariant = new LinkedHashMap<>();
    variants.forEach((name, sum) -> byVariant.put(name, sum.counts()));
    meetings.ifPresent(pairs -> line.put("mix", pairs.fields()));
    return line.put("variants", byVariant);
  }

  private double percent(Tally tally) {
    return Math.round(1000.0 * tally.runs / Math.max(1, all.seeds)) / 10.0;
  }

  private Map<String, Object> fields(Map<String, Tally> tallies) {
    Map<String, Object> fields = new LinkedHashMap<>();
    tallies.forEach((name, tally) ->
        fields.put(name, new TreeMap<>(
            Map.of("runs", tally.runs, "times", tally.times, "percentOfRuns", percent(tally)))));
    return fields;
  }

  private static Map<String, Tally> tallies(Stream<String> names) {
    Map<String, Tally> tallies = new LinkedHashMap<>();
    names.forEach(name -> tallies.put(name, new Tally()));
    return tallies;
  }

  /** In how many runs something has happened, and how often in all of them. */
  private static final class Tally {
    private long runs;
    private long times;

    void add(long count) {
      runs++;
      times += count;
    }
  }

  private static final class Sum {
    private final Map<String, Tally> faults =
        tallies(Stream.of(FaultKind.values()).map(FaultKind::label));
    private final Map<String, Tally> exemptions =
        tallies(Stream.of(Exemption.values()).map(Exemption::label));
    private final Map<Aspect, Long> violated = new EnumMap<>(Aspect.class);
    private long seeds;
    private long notFullyChecked;
    private long violations;
    private long commands;
    private long crashes;
    private long partitions;
    private long elections;
    private long reconfigurations;
    private long events;
    private double simulatedSeconds;
    private double cpuSeconds;
    private long traceHash;

    void add(FinishedRun run) {
      SimulationReport report = run.report();
      seeds++;
      notFullyChecked += report.fullyChecked() ? 0 : 1;
      report.counts().forEach((kind, count) -> faults.get(kind.label()).add(count));
      report.exemptions().forEach((name, count) -> exemptions.get(name).add(count));
      violations += report.firstViolation().isPresent() ? 1 : 0;
      report.checked().forEach(aspect ->
          violated.merge(aspect, report.violationsOf(aspect).isEmpty() ? 0L : 1L, Long::sum));
      commands += report.commands();
      crashes += report.crashes();
      partitions += report.partitions();
      elections += report.elections();
      reconfigurations += report.reconfigurations();
      events += report.events();
      simulatedSeconds += report.simulatedSeconds();
      cpuSeconds += run.cpuSeconds();
      traceHash += report.traceHash();
    }

    /** The runs that have violated each aspect; null for one that is not checked. */
    Map<String, Long> aspects() {
      Map<String, Long> runs = new LinkedHashMap<>();
      Stream.of(Aspect.values()).forEach(aspect -> runs.put(aspect.label(), violated.get(aspect)));
      return runs;
    }

    String hash() {
      return String.format("%016x", traceHash);
    }

    long eventsPerSecond() {
      return Math.round(events / cpuSeconds);
    }

    long realTimeRatio() {
      return Math.round(simulatedSeconds / cpuSeconds);
    }

    long seedsPerMinute(double wallSeconds) {
      return Math.round(seeds / wallSeconds * 60);
    }

    Map<String, Object> counts() {
      Map<String, Object> counts = new LinkedHashMap<>();
      counts.put("seeds", seeds);
      counts.put("violations", violations);
      aspects().forEach((aspect, runs) ->
          counts.put("violations of " + aspect, runs == null ? "not checked" : runs));
      counts.put("not fully checked", notFullyChecked);
      counts.put("simulated seconds", Math.round(simulatedSeconds));
      counts.put("commands", commands);
      counts.put("crashes", crashes);
      counts.put("partitions", partitions);
      counts.put("reconfigurations", reconfigurations);
      counts.put("elections", elections);
      counts.put("events", events);
      counts.put("events per CPU second", eventsPerSecond());
      counts.put("simulated : CPU time", realTimeRatio());
      counts.put("trace hash", hash());
      return counts;
    }

    Map<String, Object> rows(double wallSeconds) {
      Map<String, Object> rows = counts();
      rows.put("seconds", Math.round(wallSeconds));
      rows.put("seeds per minute", seedsPerMinute(wallSeconds));
      return rows;
    }
  }
}
