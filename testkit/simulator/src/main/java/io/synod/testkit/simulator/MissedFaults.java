package io.synod.testkit.simulator;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds the faults that a user has asked for, and that runs have not had. */
public final class MissedFaults {
  private final Scenario asked;
  /** The kinds that have not happened, with an empty reason if they could have. */
  private final Map<String, Map<FaultKind, String>> byVariant = new LinkedHashMap<>();
  private final Set<String> singles;
  private boolean anyHappened;
  private boolean anyPossible;

  public MissedFaults(Scenario asked) {
    this.asked = asked;
    this.singles = new TreeSet<>(asked.onlyFaults().orElse(Set.of()));
  }

  /** Adds a run of the variant with that name. */
  public void add(String variant, SimulationReport report) {
    Map<FaultKind, String> missed = byVariant.computeIfAbsent(variant, first -> {
      Map<FaultKind, String> all = new EnumMap<>(FaultKind.class);
      asked.faults().forEach(kind -> all.put(kind, report.impossible().getOrDefault(kind, "")));
      return all;
    });
    missed.keySet().removeAll(report.counts().keySet());
    missed.replaceAll((kind, why) -> report.impossible().containsKey(kind) ? why : "");
    report.injected().forEach(singles::remove);
    anyHappened |= !report.counts().isEmpty();
    anyPossible |= !report.impossible().keySet().containsAll(asked.faults());
  }

  /** By variant, the labels of the kinds that could apply to none of its runs, with the reasons. */
  public Map<String, Map<String, String>> impossible() {
    Map<String, Map<String, String>> all = new LinkedHashMap<>();
    byVariant.forEach((variant, missed) -> missed.forEach((kind, why) -> {
      if (!why.isEmpty()) {
        all.computeIfAbsent(variant, first -> new LinkedHashMap<>()).put(kind.label(), why);
      }
    }));
    return all;
  }

  /** One sentence for each fault that was asked for by its name and has not happened. */
  public List<String> warnings() {
    List<String> lines = new ArrayList<>();
    byVariant.forEach((variant, missed) -> missed.forEach((kind, why) -> {
      if (areNamed() && !why.isEmpty()) {
        lines.add(kind.label() + " cannot apply to " + variant + ": " + why);
      } else if (areNamed() && asked.onlyFaults().isEmpty()) {
        lines.add(kind.label() + " was never injected into " + variant
            + ": run more seeds or more simulated seconds");
      }
    }));
    singles.forEach(name -> lines.add(name + " was never injected: its kind is off, or the run"
        + " ends before it. Name the kind among the faults, or run more simulated seconds"));
    return lines;
  }

  /** Whether faults were asked for by name, and the runs say nothing about any of them. */
  public boolean all() {
    boolean leftOut = anyPossible && asked.onlyFaults().isPresent();
    return areNamed() && !byVariant.isEmpty() && !anyHappened && !leftOut;
  }

  private boolean areNamed() {
    return !asked.faults().isEmpty() && asked.faults().size() < FaultKind.values().length;
  }
}
