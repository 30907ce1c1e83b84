package io.synod.runtime.config;

import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.IntersectionCheck;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Slot;
import io.synod.quorum.DisklessPlugin;
import io.synod.quorum.ToleratedFailures;
import io.synod.reconfig.master.MasterSettings;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.Failover;
import io.synod.reconfig.rules.NodeTraits;
import io.synod.register.readlease.LeaseSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * What a configuration tolerates and assumes. Complete for the built-in plugins; for other plugins
 * it uses only what their interfaces tell.
 *
 * @param mode the consensus mode of the first configuration; a change of members can replace it
 * @param tolerates any set of this many members may fail
 * @param smallestLoss a smallest set of members whose failure stops progress
 * @param assumptions what must hold, each with what depends on it
 * @param reads the cost of a read in each mode
 */
public record CompositionProperties(
    List<NodeId> acceptors, Optional<ConsensusMode> mode, int tolerates,
    List<NodeId> smallestLoss, List<String> assumptions, Map<String, String> reads) {
  public CompositionProperties {
    acceptors = List.copyOf(acceptors);
    smallestLoss = List.copyOf(smallestLoss);
    assumptions = List.copyOf(assumptions);
  }

  /**
   * The quorums of the first configuration.
   *
   * @throws IllegalArgumentException if these quorums do not intersect
   */
  public static QuorumSystem quorums(NodeConfig config) {
    return new Quorums(config::quorum).apply(config.initialConfiguration());
  }

  /** Whether a write quorum confirms linearizable reads, as it must with a master. */
  public static boolean readsAskWriteQuorum(NodeConfig config) {
    return hasMaster(config);
  }

  private static boolean hasMaster(NodeConfig config) {
    return rules(config).node().hasMaster(config.initialConfiguration());
  }

  /** The properties of a configuration that was checked before. */
  public static CompositionProperties of(NodeConfig config) {
    QuorumSystem quorums = quorums(config);
    List<NodeId> loss = rules(config).tolerance(config.initialConfiguration()).smallestLoss();
    boolean stable = config.module(Slot.REGISTER, Plugins.Register.class).stable()
        && config.module(Slot.STORAGE, Plugins.StoragePlugin.class).durable();
    return new CompositionProperties(
        quorums.acceptors(), config.initialConfiguration().mode(), loss.size() - 1, loss,
        assumptions(config, quorums, stable), reads(config));
  }

  /** The rules for configurations, with the plugins of that node. */
  public static ConfigurationRules rules(NodeConfig config) {
    return new ConfigurationRules(
        new Quorums(config::quorum)::unchecked, NodeTraits.of(config.modules(), config.settings()));
  }

  private static boolean passive(NodeConfig config) {
    return !config.initialConfiguration().passive().isEmpty();
  }

  /** Disks and databases grant no leases, so the other acceptors must be a write quorum. */
  private static boolean leases(NodeConfig config) {
    Set<NodeId> granting = new TreeSet<>(config.initialConfiguration().acceptors());
    config.initialConfiguration().passive().forEach(member -> granting.remove(member.id()));
    return !config.get(LeaseSettings.DURATION).isZero()
        && quorums(config).isWriteQuorum(granting);
  }

  private static Optional<NodeId> leader(NodeConfig config) {
    return config.module(Slot.ELECTION, Plugins.Election.class)
        .fixedLeader(config.settings());
  }

  private static List<String> assumptions(
      NodeConfig config, QuorumSystem quorums, boolean stable) {
    List<String> all = new ArrayList<>();
    all.add("messages may be lost, duplicated, delayed and reordered, but not forged: safety");
    all.add(stable
        ? "data that was fsynced survives a crash, or the damage is detected: safety"
        : "a node that stops forgets its votes, and votes again only with a new store identity:"
            + " safety");
    boolean master = hasMaster(config);
    boolean diskless = quorums.expectsLostVotes();
    Configuration initial = config.initialConfiguration();
    int lost = rules(config).failover(initial) == Failover.NONE
        && quorums.acceptors().size() <= IntersectionCheck.LARGEST
        ? ToleratedFailures.tolerates(quorums, Set.of())
        : rules(config).tolerance(initial).smallestLoss().size() - 1;
    all.add(failures(lost, diskless) + ": progress");
    if (master) {
      all.add("the group at " + MasterSettings.SERVERS.key() + " keeps what it has acknowledged:"
          + " safety");
      all.add("this group answers: changes of members, and progress after a failure");
    }
    all.add(leader(config).map(id -> id + ", the configured leader, is up: progress")
        .orElse((passive(config)
            ? "a process that may lead is up and reaches a quorum, and from some time on the"
                + " processes that are up receive each other's messages within the election's"
                + " time-outs"
            : "from some time on messages among a quorum arrive within the election's time-outs")
            + ": progress"));
    initial.passive().stream().map(member -> member.acceptor().getScheme()).distinct()
        .forEach(name -> all.addAll(((Plugins.Passive) config.passives().get(name)).assumptions()));
    if (leases(config)) {
      all.add("monotonic clocks are wrong by no more than " + config.get(LeaseSettings.DRIFT)
          + " % (" + LeaseSettings.DRIFT.key() + "): reads in the mode LEASE only");
    }
    all.add("the state machine is deterministic: all replicas have the same state");
    return all;
  }

  private static String failures(int tolerated, boolean diskless) {
    if (tolerated == 0) {
      return "all acceptors are up and can reach each other";
    }
    boolean one = tolerated == 1;
    String most = "no more than " + (one ? "one acceptor" : tolerated + " acceptors");
    return diskless
        ? most + (one ? " ever crashes or is" : " ever crash or are") + " cut off under one"
            + " configuration (" + DisklessPlugin.CRASHES.key() + ")"
        : most + (one ? " is" : " are") + " down or cut off at once";
  }

  private static Map<String, String> reads(NodeConfig config) {
    Map<String, String> reads = new LinkedHashMap<>();
    reads.put("LINEARIZABLE", "one round trip to a "
        + (readsAskWriteQuorum(config) ? "write" : "read")
        + " quorum, no fsync; at a follower, one more round trip to the leader");
    reads.put("LEASE", config.get(LeaseSettings.DURATION).isZero()
        ? "as LINEARIZABLE: " + LeaseSettings.DURATION.key() + " = 0s"
        : !leases(config) ? "as LINEARIZABLE: disks and databases grant no leases"
        : "no message at the leader while it holds a lease, one round trip to it elsewhere");
    reads.put("STALE", "no message; the answer names the last applied instance");
    return reads;
  }
}
