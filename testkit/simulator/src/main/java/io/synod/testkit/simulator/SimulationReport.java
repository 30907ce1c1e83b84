package io.synod.testkit.simulator;

import io.synod.api.MayGrow;
import io.synod.testkit.oracle.Aspect;
import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.oracle.Violation;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The result of a run.
 *
 * <p>Later releases may add components.
 *
 * @param faults the kinds that this seed had enabled
 * @param counts how often each kind of fault has happened, in the order of the kinds
 * @param violations empty, or the first violation and further ones by the same event
 * @param elections number of ballots with a 1c
 * @param reconfigurations number of changes of members that took effect
 * @param events steps of the scheduler: messages, timers, completions, steps of clients
 * @param traceHash over all events; equal for the same build, seed and options on every JVM
 * @param injected the single faults, in order: kind, dot, number within the kind. One
 *     that the variant might not have survived had no effect, and is not in {@code counts}
 * @param exemptions how often an oracle has left out a check, by the name of the reason
 * @param impossible the allowed kinds of faults that cannot apply to this run, each with the reason
 * @param features the names of the features that have really been used, for {@code sim --mix}
 * @param checked the aspects whose violation would have ended the run
 */
@MayGrow
public record SimulationReport(
    String variant, long seed, int nodes, Set<FaultKind> faults,
    Map<FaultKind, Long> counts, List<Violation> violations,
    double simulatedSeconds, double wallSeconds, long commands, long crashes, long partitions,
    long elections, long reconfigurations, long events, long traceHash, List<String> injected,
    Map<String, Long> exemptions,
    Map<FaultKind, String> impossible, Set<String> features, Set<Aspect> checked) {
  /** Copies the lists and the exemptions. */
  public SimulationReport {
    violations = List.copyOf(violations);
    injected = List.copyOf(injected);
    exemptions = Collections.unmodifiableMap(new TreeMap<>(exemptions));
    impossible = Collections.unmodifiableMap(new TreeMap<>(impossible));
    features = Collections.unmodifiableSet(new TreeSet<>(features));
    checked = Collections.unmodifiableSet(new TreeSet<>(checked));
  }

  /** The report of a run to which all allowed faults can apply. */
  public SimulationReport(
      String variant, long seed, int nodes, Set<FaultKind> faults, Map<FaultKind, Long> counts,
      List<Violation> violations, double simulatedSeconds, double wallSeconds, long commands,
      long crashes, long partitions, long elections, long reconfigurations, long events,
      long traceHash, List<String> injected, Map<String, Long> exemptions) {
    this(variant, seed, nodes, faults, counts, violations, simulatedSeconds, wallSeconds, commands,
        crashes, partitions, elections, reconfigurations, events, traceHash, injected, exemptions,
        Map.of(), Set.of(), EnumSet.allOf(Aspect.class));
  }

  /** The report of a run without exemptions. */
  public SimulationReport(
      String variant, long seed, int nodes, Set<FaultKind> faults,
      Map<FaultKind, Long> counts, List<Violation> violations,
      double simulatedSeconds, double wallSeconds, long commands, long crashes, long partitions,
      long elections, long reconfigurations, long events, long traceHash, List<String> injected) {
    this(variant, seed, nodes, faults, counts, violations, simulatedSeconds, wallSeconds, commands,
        crashes, partitions, elections, reconfigurations, events, traceHash, injected, Map.of());
  }

  /**
   * False if the oracles were switched off because an undetectable old copy has lost data, or if
   * the history of the clients was too hard to check.
   */
  public boolean fullyChecked() {
    return !exemptions.containsKey(Exemption.DATA_LOST.label())
        && !exemptions.containsKey(Exemption.HISTORY_TOO_HARD.label());
  }

  /** Whether all clocks stayed within the bound that leases rely on. */
  public boolean clocksWithinBound() {
    return !counts.containsKey(FaultKind.CLOCK_BEYOND);
  }

  /** The violations of safety, of progress, or of cost. */
  public List<Violation> violationsOf(Aspect aspect) {
    return violations.stream().filter(violation -> violation.aspect() == aspect).toList();
  }

  /** The violation that ended the run. */
  public Optional<Violation> firstViolation() {
    return violations.stream().findFirst();
  }

  /** The name of the first violated property, or an empty text. */
  public String property() {
    return firstViolation().map(Violation::property).orElse("");
  }

  /** One sentence with the result and the seed that replays the run. */
  @Override
  public String toString() {
    String run = "variant " + variant + ", seed " + seed + ", " + nodes
        + (nodes == 1 ? " node" : " nodes") + ", faults " + counts;
    return firstViolation().map(violation -> run + ": " + violation)
        .orElse(run + ": no violation in " + events + " events"
            + (counts.isEmpty() && !impossible.isEmpty() ? "; cannot apply: " + impossible : ""));
  }
}
