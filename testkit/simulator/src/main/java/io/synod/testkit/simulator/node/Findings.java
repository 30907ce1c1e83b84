package io.synod.testkit.simulator.node;

import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.oracle.Violation;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What the oracles of one run report: violations, and the checks that they have left out. */
public final class Findings implements ViolationReporter {
  private final EventSimulator simulator;
  private final Map<String, Long> exemptions = new TreeMap<>();
  private final Map<String, Exemption> expected = new TreeMap<>();
  private final Map<String, Long> uses = new TreeMap<>();

  public Findings(EventSimulator simulator) {
    this.simulator = simulator;
  }

  @Override
  public void violated(String property, String first, String second) {
    if (expected.containsKey(property)) {
      exempted(expected.get(property));
    } else if (!simulator.dataLost()) {
      simulator.violated(new Violation(property, first, second, simulator.now()));
    }
  }

  /** The run is about to break that property on purpose, so its violations count as exempt. */
  public void expect(String property, Exemption as) {
    expected.put(property, as);
  }

  @Override
  public void exempted(Exemption exemption) {
    if (!simulator.dataLost()) {
      exemptions.merge(exemption.label(), 1L, Long::sum);
    }
  }

  /** An old copy that no node could detect has given a wrong answer: nothing more is reported. */
  public void loseData() {
    exempted(Exemption.DATA_LOST);
    simulator.loseData();
  }

  /** How often each exemption has applied, by its label. */
  public Map<String, Long> exemptions() {
    return exemptions;
  }

  @Override
  public void used(String feature) {
    if (!simulator.dataLost()) {
      uses.merge(feature, 1L, Long::sum);
    }
  }

  public Set<String> features() {
    return uses.keySet();
  }

  /** How often that feature has been used. */
  public long uses(String feature) {
    return uses.getOrDefault(feature, 0L);
  }
}
