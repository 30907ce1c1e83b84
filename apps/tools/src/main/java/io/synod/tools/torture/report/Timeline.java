package io.synod.tools.torture.report;

import io.synod.tools.torture.cluster.Usage;
import io.synod.tools.workload.LoadMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** What happened during a run, for the terminal and for the report. Any thread. */
public final class Timeline {
  private static final double NANOS = 1e9;
  private static final int LINE_SECONDS = 5;

  private final long start = System.nanoTime();
  private final Consumer<String> lines;
  private final List<Second> seconds = new ArrayList<>();
  private final List<FaultPeriod> faults = new ArrayList<>();
  private final List<Event> events = new ArrayList<>();
  private final List<String> findings = new ArrayList<>();
  private int slowFindings;

  /**
   * One second of the run.
   *
   * @param at seconds since the start
   * @param leader the node that says that it leads; null if there is none
   * @param members the members, separated by spaces
   * @param usage what each running server uses, by its name
   */
  record Second(double at, LoadMeter.Interval load, String leader, String members,
      Map<String, Usage> usage) {}

  /** A fault, and when the service was healthy again; times in seconds. */
  public record FaultPeriod(
      String name, String details, double begin, double end, double healthy) {}

  /** A change of members or anything else that is no fault. */
  record Event(double at, String text) {}

  public Timeline(Consumer<String> lines) {
    this.lines = lines;
    lines.accept(String.format(Locale.ROOT, "%7s  %7s  %8s  %-6s  %s",
        "second", "answers", "p99 ms", "leader", "members"));
  }

  /** Seconds since the start. */
  public double now() {
    return (System.nanoTime() - start) / NANOS;
  }

  synchronized void second(Second second) {
    seconds.add(second);
    if (seconds.size() % LINE_SECONDS == 0) {
      long answers = seconds.subList(seconds.size() - LINE_SECONDS, seconds.size()).stream()
          .mapToLong(s -> s.load().done()).sum() / LINE_SECONDS;
      lines.accept(String.format(Locale.ROOT, "%7.0f  %5d/s  %8.1f  %-6s  %s", second.at(), answers,
          second.load().p99(), second.leader() == null ? "-" : second.leader(), second.members()));
    }
  }

  public synchronized void say(String text) {
    double now = now();
    events.add(new Event(now, text));
    lines.accept(String.format(Locale.ROOT, "%7.1f  %s", now, text));
  }

  public synchronized void fault(FaultPeriod fault) {
    faults.add(fault);
  }

  /** Something that must not happen. */
  public synchronized void finding(String text) {
    findings.add(text);
    lines.accept(String.format(Locale.ROOT, "%7.1f  FINDING: %s", now(), text));
  }

  /** A finding that a slow or busy machine can cause, too. */
  public synchronized void slow(String text) {
    slowFindings++;
    finding(text);
  }

  /** Whether there is a finding that the speed of the machine cannot explain. */
  synchronized boolean hasSeriousFinding() {
    return findings.size() > slowFindings;
  }

  synchronized List<Second> seconds() {
    return List.copyOf(seconds);
  }

  public synchronized List<FaultPeriod> faults() {
    return List.copyOf(faults);
  }

  synchronized List<Event> events() {
    return List.copyOf(events);
  }

  public synchronized List<String> findings() {
    return List.copyOf(findings);
  }
}
