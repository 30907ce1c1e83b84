package io.synod.testkit.shrink;

import io.synod.api.MayGrow;
import io.synod.testkit.simulator.Scenario;
import io.synod.testkit.simulator.SimulationReport;
import java.util.List;

/**
 * The smallest failing run that was found.
 *
 * <p>Later releases may add components.
 *
 * @param report of that run
 * @param runs how many runs the search needed
 * @param minimal true if nothing more could be removed; false if the budget was used up
 * @param history the events that matter for the violation, in order, one per line
 */
@MayGrow
public record Shrunk(
    Scenario scenario, SimulationReport report, int runs, boolean minimal,
    List<String> history) {
  /** Copies the list. */
  public Shrunk {
    history = List.copyOf(history);
  }
}
