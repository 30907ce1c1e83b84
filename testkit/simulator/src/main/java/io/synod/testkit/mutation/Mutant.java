package io.synod.testkit.mutation;

import io.synod.testkit.simulator.Alteration;
import io.synod.testkit.simulator.NodeParts;
import io.synod.testkit.simulator.Simulation;
import io.synod.testkit.simulator.Variants;

/**
 * A change that breaks one rule in every node of a run.
 *
 * @param name for the command line
 * @param meaning what the nodes do wrong, in one line
 * @param rule the rule that they break, and its source
 * @param variant the variant in which the oracles find it
 * @param reconfigures whether the members must change so that the oracles find it
 */
public record Mutant(
    String name, String meaning, String rule, String variant, boolean reconfigures,
    Alteration alteration) implements Alteration {
  /** A mutant that is found in the variant {@code fall}. */
  Mutant(String name, String meaning, String rule, Alteration alteration) {
    this(name, meaning, rule, "multi-paxos", false, alteration);
  }

  /** The same mutant, to be run in another variant. */
  Mutant in(String otherVariant) {
    return new Mutant(name, meaning, rule, otherVariant, reconfigures, alteration);
  }

  /** The same mutant, to be run with changes of members. */
  Mutant whileReconfiguring() {
    return new Mutant(name, meaning, rule, variant, true, alteration);
  }

  @Override
  public NodeParts apply(NodeParts parts) {
    return alteration.apply(parts);
  }

  /** A run of its variant with the broken rule; {@code variants} creates the variant. */
  public Simulation simulation(Variants variants) {
    return Simulation.of(variants.named(variant)).reconfigure(reconfigures).sabotage(alteration);
  }
}
