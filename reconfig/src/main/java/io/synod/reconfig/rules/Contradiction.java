package io.synod.reconfig.rules;

import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Slot;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The ways in which a configuration with sound quorums may not fit the nodes that run it. */
enum Contradiction {
  LEASE_WITH_AUXILIARIES, LEASE_WITH_MASTER, CLASSIC_WITH_MASTER, VOLATILE_WITH_PASSIVE,
  DISKLESS_WITH_STABLE_REGISTER, DISKLESS_WITH_DURABLE_STORAGE, USELESS_AUXILIARIES,
  SUSPENDED_FOR_GOOD;

  /** The cause and the remedy, if that configuration has this contradiction. */
  Optional<String> in(Configuration wanted, ConfigurationRules rules) {
    NodeTraits node = rules.node();
    String quorum = Slot.QUORUM.key() + " = " + Quorums.name(wanted.quorum());
    String master = Slot.RECONFIG.key() + " = " + Authority.MASTER.label();
    return switch (this) {
      case LEASE_WITH_AUXILIARIES ->
          when(node.needsLease() && rules.failover(wanted) == Failover.AUXILIARIES,
              node.line(Slot.ELECTION) + " contradicts " + quorum + ": auxiliaries grant no lease,"
              + " so that no node could lead after a main has failed; choose another election");
      case LEASE_WITH_MASTER -> when(node.needsLease() && node.hasMaster(wanted),
          node.line(Slot.ELECTION) + " contradicts " + master + ": the cluster must continue with"
          + " fewer than a majority of acceptors, which cannot grant a lease; choose another"
          + " election");
      case CLASSIC_WITH_MASTER ->
          when(node.hasMaster(wanted) && wanted.mode().equals(Optional.of(ConsensusMode.CLASSIC)),
              Slot.CONSENSUS.key() + " = classic reads before every write, which does not work"
              + " with " + master + ": choose fast");
      case VOLATILE_WITH_PASSIVE -> when(!node.stable() && !wanted.passive().isEmpty(),
          node.line(Slot.REGISTER) + " contradicts synod.members with passive acceptors "
          + wanted.passive().stream().map(Member::id).toList() + ": that register forgets its"
          + " votes in a crash, passive acceptors keep them; choose stable, or remove the passive"
          + " acceptors");
      case DISKLESS_WITH_STABLE_REGISTER -> when(node.stable() && rules.countsCrashes(wanted),
          quorum + " contradicts " + node.line(Slot.REGISTER) + ": these quorums are for acceptors"
          + " that lose their votes in a crash; choose volatile, or other quorums");
      case DISKLESS_WITH_DURABLE_STORAGE -> when(node.durable() && rules.countsCrashes(wanted),
          quorum + " contradicts " + node.line(Slot.STORAGE) + ": these quorums are for nodes that"
          + " lose all data in a crash; choose memory, or other quorums");
      case USELESS_AUXILIARIES -> when(hasUselessAuxiliaries(Suspension.lifted(wanted), rules),
          "synod.members has auxiliaries " + wanted.auxiliaries() + ", but " + quorum + " would"
          + " need them for good once a main acceptor has failed, and they keep no log: choose"
          + " cheap, or make them acceptors");
      case SUSPENDED_FOR_GOOD ->
          when(!Suspension.in(wanted).isEmpty() && rules.failover(wanted) == Failover.NONE,
              Suspension.in(wanted) + " have lost their votes after a failure, and would stay"
              + " without them: start them or remove them first, or name all members and their"
              + " roles with 'synod members set'");
    };
  }

  private static Optional<String> when(boolean applies, String text) {
    return applies ? Optional.of(text) : Optional.empty();
  }

  private static boolean hasUselessAuxiliaries(Configuration whole, ConfigurationRules rules) {
    List<NodeId> mains = whole.members().stream().filter(member -> member.role() == Role.ACCEPTOR)
        .map(Member::id).toList();
    return !whole.auxiliaries().isEmpty() && mains.size() > 1
        && QuorumTraits.fitWithout(rules.quorums(), whole, Collections.emptySet())
        && mains.stream().map(Collections::singleton)
            .noneMatch(failed -> QuorumTraits.fitWithout(rules.quorums(), whole, failed));
  }
}
