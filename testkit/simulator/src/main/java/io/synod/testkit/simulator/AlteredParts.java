package io.synod.testkit.simulator;

import io.synod.api.plugin.NodeContext;
import io.synod.testkit.simulator.layer.ObservedBroadcast;
import io.synod.testkit.simulator.layer.ObservedConsensus;
import io.synod.testkit.simulator.layer.ObservedElection;
import io.synod.testkit.simulator.layer.ObservedRegister;

/** The parts of a node after an {@link Alteration}, with what users must not see of them. */
public final class AlteredParts {
  private final NodeParts parts;
  private final NodeInputs unaltered;

  private AlteredParts(NodeInputs unaltered, NodeParts parts) {
    this.unaltered = unaltered;
    this.parts = parts;
  }

  public static AlteredParts of(Variant variant, NodeInputs world, Alteration alteration) {
    return new AlteredParts(
        world, alteration.apply(NodeParts.of(ModuleSwaps.at(world.run(), variant), world)));
  }

  /** Reports what happens between the layers to the oracles. */
  public AlteredParts observed() {
    NodeInputs world = parts.world();
    return new AlteredParts(unaltered, parts.register(inner -> new ObservedRegister(inner, world))
        .consensus(inner -> new ObservedConsensus(inner, world))
        .election((context, inner) -> new ObservedElection(inner, world))
        .broadcast(inner -> new ObservedBroadcast(inner, world)));
  }

  public Variant variant() {
    return parts.variant();
  }

  public NodeInputs world() {
    return parts.world();
  }

  public NodeInputs unaltered() {
    return unaltered;
  }

  public NodeContext context() {
    return parts.context();
  }

  /** The process inside the wrappers of the alteration. */
  public NodeProcess finished(NodeProcess process) {
    return parts.finished(process);
  }
}
