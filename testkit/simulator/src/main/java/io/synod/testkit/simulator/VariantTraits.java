package io.synod.testkit.simulator;

import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.election.lease.LeaseElectionPlugin;
import io.synod.node.LayerPlugins;
import io.synod.quorum.DisklessPlugin;
import io.synod.quorum.Tolerance;
import io.synod.reconfig.change.ChangeSettings;
import io.synod.reconfig.master.MasterSettings;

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
    return variant.quorum().name().equals("cheap");
  }

  /** Whether a configuration master decides changes (Vertical Paxos), or may come to. */
  public boolean hasMaster() {
    return authority() == Authority.MASTER
        || !variant.settings().get(MasterSettings.SERVERS).isEmpty();
  }

  /** The authority of the first era. */
  public Authority authority() {
    return variant.reconfig().name().equals(Authority.MASTER.label()) ? Authority.MASTER
        : Authority.LOG;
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
    return new Tolerance(
        variant.election().fixedLeader(variant.settings()),
        variant.election().name().equals(LeaseElectionPlugin.NAME),
        configuration.authority().orElse(authority()) == Authority.MASTER
            && !variant.settings().get(ChangeSettings.MASTER_FAILURE_TIMEOUT).isZero());
  }

  /** Whether one process may lead after a restart while it reaches no other. */
  public boolean mayLeadAlone() {
    return hasPassive() || mayHaveOneLeft();
  }

  /** Whether the quorums depend on the number of crashed nodes (variant {@code diskless}). */
  public boolean countsCrashes() {
    return variant.quorum().name().equals(DisklessPlugin.NAME);
  }

  /** Whether nodes have atomic registers instead of a log; they use its quorums and settings. */
  public boolean sharesMemory() {
    return VariantMarks.keepsRegisters(variant);
  }
}
