package io.synod.testkit.simulator;

import io.synod.api.plugin.Setting;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.simulator.layer.OtherModules;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;

/**
 * Draws the register and the consensus at each start of a node. The seed travels in the settings of
 * the variant, so that no other draw of the run changes.
 */
public final class ModuleSwaps {
  private static final Setting<String> SEED =
      Setting.text("simulator.swaps", "", "the seed from which each start draws its modules");

  private ModuleSwaps() {}

  /** That variant with nodes that draw their modules. */
  public static Variant in(Variant variant, long seed) {
    return variant.with(SEED, Long.toString(seed));
  }

  public static boolean areIn(Variant variant) {
    return !variant.settings().get(SEED).isEmpty();
  }

  /** What a node of that variant runs from that start on. */
  public static Variant at(NodeRun run, Variant variant) {
    if (!areIn(variant)) {
      return variant;
    }
    SeededRandom random = new EventSimulator(Long.parseLong(variant.settings().get(SEED)))
        .stream("modules of " + run);
    return variant.with(random.shuffled(OtherModules.beside(variant.register())).get(0))
        .with(random.shuffled(OtherModules.beside(variant.consensus())).get(0));
  }
}
