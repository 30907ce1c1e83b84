package io.synod.testkit.simulator;

import io.synod.api.MayGrow;
import io.synod.testkit.oracle.Violation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
 * @param injected the single faults, in order: kind, dot, number within the kind
 */
@MayGrow
public record SimulationReport(
    String variant, long seed, int nodes, Set<FaultKind> faults,
    Map<FaultKind, Long> counts, List<Violation> violations,
    double simulatedSeconds, double wallSeconds, long commands, long crashes, long partitions,
    long elections, long reconfigurations, long events, long traceHash, List<String> injected) {
  /** Copies the lists. */
  public SimulationReport {
    violations = List.copyOf(violations);
    injected = List.copyOf(injected);
  }

  /** Whether all clocks stayed within the bound that leases rely on. */
  public boolean clocksWithinBound() {
    return !counts.containsKey(FaultKind.CLOCK_BEYOND);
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
        + (nodes == 1 ? " node" : " nodes") + ", faults " + faults;
    return firstViolation().map(violation -> run + ": " + violation)
        .orElse(run + ": no violation in " + events + " events");
  }
}
