package io.synod.testkit.simulator;

import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import io.synod.node.LayerPlugins;
import io.synod.reconfig.master.MasterSettings;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.NodeTraits;
import io.synod.reconfig.rules.QuorumTraits;
import io.synod.reconfig.rules.Tolerance;
import java.util.Map;
import java.util.function.Predicate;

/** What follows from the plugins of a variant for its clusters and their faults. */
public record VariantTraits(Variant variant) {
  public static VariantTraits of(Variant variant) {
    return new VariantTraits(variant);
  }

  /** What creates the layers of its nodes. */
  public LayerPlugins layers() {
    return new LayerPlugins(variant.quorums(), variant.reconfig(), variant.register(),
        variant.consensus(), variant.election(), variant.broadcast());
  }

  /** Whether there are passive acceptors. */
  public boolean hasPassive() {
    return !variant.passive().equals("none");
  }

  /** Whether all nodes are main acceptors, and the auxiliaries are passive. */
  public boolean hasWitnesses() {
    return hasPassive() && hasAuxiliaries();
  }

  /** Whether half of the first acceptors are auxiliaries (Cheap Paxos). */
  public boolean hasAuxiliaries() {
    return quorumsHave(QuorumSystem::expectsAuxiliaries);
  }

  /** Whether a configuration master decides changes (Vertical Paxos), or may come to. */
  public boolean hasMaster() {
    return authority() == Authority.MASTER
        || !variant.settings().get(MasterSettings.SERVERS).isEmpty();
  }

  /** The authority of the first era. */
  public Authority authority() {
    return variant.reconfig().authority().orElse(Authority.LOG);
  }

  /** Whether a single acceptor may be the only one with all votes. */
  public boolean mayHaveOneLeft() {
    return hasAuxiliaries() || hasMaster();
  }

  /** The fewest nodes that tolerate a failure. */
  public int fewestNodes() {
    return hasWitnesses() || authority() == Authority.MASTER ? 2 : 3;
  }

  /** The failures that {@code synod explain} says it survives in an era with that configuration. */
  public Tolerance tolerance(Configuration configuration) {
    return rules().tolerance(configuration);
  }

  /** The rules by which its nodes judge configurations. */
  public ConfigurationRules rules() {
    return new ConfigurationRules(variant.quorums(), nodeTraits(variant.settings()));
  }

  /** Those of a node of this variant that has these settings. */
  public NodeTraits nodeTraits(Settings settings) {
    return NodeTraits.of(Map.of(Slot.REGISTER, variant.register(), Slot.CONSENSUS,
        variant.consensus(), Slot.ELECTION, variant.election(), Slot.RECONFIG, variant.reconfig()),
        settings);
  }

  private boolean quorumsHave(Predicate<QuorumSystem> property) {
    return QuorumTraits.holds(members -> variant.quorum().create(members, variant.settings()),
        variant.quorum().name(), property);
  }

  /** Whether one process may lead after a restart while it reaches no other. */
  public boolean mayLeadAlone() {
    return hasPassive() || mayHaveOneLeft();
  }

  /** Whether the quorums depend on the number of crashed nodes (variant {@code diskless}). */
  public boolean countsCrashes() {
    return quorumsHave(QuorumSystem::expectsLostVotes);
  }

  /** Whether nodes have atomic registers instead of a log; they use its quorums and settings. */
  public boolean sharesMemory() {
    return VariantMarks.keepsRegisters(variant);
  }
}
