package io.synod.testkit.sim;

import io.synod.testkit.oracle.Violation;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The result of one simulated run.
 *
 * @deprecated Use {@link io.synod.testkit.simulator.SimulationReport}.
 */
@Deprecated
public record SimulationReport(
    String variant, long seed, int nodes, Set<FaultKind> faults,
    Map<FaultKind, Long> counts, List<Violation> violations,
    double simulatedSeconds, double wallSeconds, long commands, long crashes, long partitions,
    long elections, long reconfigurations, long events, long traceHash, List<String> injected) {
  static SimulationReport of(io.synod.testkit.simulator.SimulationReport run) {
    Map<FaultKind, Long> counts = new EnumMap<>(FaultKind.class);
    FaultKind.among(run.counts().keySet())
        .forEach(kind -> counts.put(kind, run.counts().get(kind.current())));
    return new SimulationReport(
        run.variant(), run.seed(), run.nodes(), FaultKind.among(run.faults()), counts,
        run.violations(), run.simulatedSeconds(), run.wallSeconds(), run.commands(), run.crashes(),
        run.partitions(), run.elections(), run.reconfigurations(), run.events(), run.traceHash(),
        run.injected());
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
}
