package io.synod.testkit.simulator.run;

import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Role;
import io.synod.testkit.simulator.ModuleSwaps;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks progress while a quorum is available. All faults have ended, but now only a random quorum
 * stays connected, which is as small as the quorum system allows. Commands must still be decided:
 * by any leader if the connected nodes are a read and a write quorum, and by the current leader if
 * they are only a write quorum. Then the other nodes are connected again.
 */
final class QuorumPhase {
  /** After this time all nodes have noticed that the others are disconnected. */
  private static final long NOTICED = 2 * EventSimulator.SECOND;

  private final RunParts run;
  private final EventSimulator simulator;
  private final Variant variant;
  private final List<SimulatedNode> nodes;
  private final SeededRandom random;
  /**
   * The leader, if it must stay connected because the other nodes could not elect a new one;
   * usually empty.
   */
  private Optional<NodeId> keptLeader = Optional.empty();

  QuorumPhase(RunParts run) {
    this.run = run;
    this.simulator = run.simulator();
    this.variant = run.variant();
    this.nodes = run.nodes();
    this.random = simulator.stream("connected quorum");
  }

  /**
   * Runs until the service has continued or the time limit has passed; returns false if the seed
   * draws no such phase.
   */
  boolean run() {
    Configuration configuration = run.eras().active();
    if (random.nextBoolean() && mayKeepLeader(configuration)) {
      keptLeader = nodes.stream().filter(SimulatedNode::leading).map(SimulatedNode::id).findFirst();
    }
    Set<NodeId> connected = draw(configuration);
    if (connected.isEmpty()) {
      return false;
    }
    List<SimulatedNode> others =
        nodes.stream().filter(node -> !connected.contains(node.id())).toList();
    if (keptLeader.isPresent()) {
      // A late report could depose this leader, and no other node could replace it.
      run.network().calm();
    }
    part(connected, others);
    configuration.passive().forEach(
        disk -> run.passives().away(disk.id(), !connected.contains(disk.id())));
    ServiceCheck service = new ServiceCheck(run);
    if (configuration.passive().stream().anyMatch(member -> member.role() == Role.PASSIVE)
        && others.stream().anyMatch(node -> configuration.mayLead(node.id()))) {
      service.hasRivalLeaders();
    }
    simulator.runUntil(simulator.now() + NOTICED + run.passives().timeLimit());
    service.require("ProgressWithQuorum",
        connected + keptLeader.map(id -> " with the leader " + id).orElse("")
            + " hold a quorum of " + configuration.quorum() + " over "
            + configuration.acceptors() + " and reach each other",
        next -> suffices(next, connected));
    run.heal();
    return true;
  }

  /** With a master, the disconnected nodes could still change the configuration. */
  private void part(Set<NodeId> connected, List<SimulatedNode> others) {
    for (SimulatedNode other : others) {
      if (VariantTraits.of(variant).hasMaster()) {
        other.pause(Long.MAX_VALUE / 2);
      }
      nodes.stream().filter(node -> connected.contains(node.id()))
          .forEach(node -> run.network().cutBoth(node.index(), other.index()));
    }
  }

  /**
   * Removes nodes one after the other as long as the others suffice; empty if no node can be
   * removed.
   */
  private Set<NodeId> draw(Configuration configuration) {
    List<NodeId> voting = new ArrayList<>(configuration.acceptors());
    voting.removeIf(id -> nodes.stream().anyMatch(node -> node.id().equals(id) && !node.votes()));
    Set<NodeId> left = new TreeSet<>(voting);
    while (!voting.isEmpty()) {
      NodeId one = voting.remove(random.nextInt(voting.size()));
      left.remove(one);
      if (!alwaysSuffices(left)) {
        left.add(one);
      }
    }
    if (!alwaysSuffices(left)) {
      return Set.of(); // Lost stores have not been replaced yet.
    }
    left.addAll(processes(configuration));
    return left.size() == configuration.members().size() ? Set.of() : left;
  }

  /** The classic mode reads for each command, and under other elections leaders give up sooner. */
  private boolean mayKeepLeader(Configuration configuration) {
    return variant.election().name().equals("omega") && !VariantTraits.of(variant).hasMaster()
        && !VariantTraits.of(variant).countsCrashes() && configuration.passive().isEmpty()
        && variant.consensus().mode().isPresent() && !ModuleSwaps.areIn(variant)
        && configuration.mode().equals(Optional.of(ConsensusMode.FAST));
  }

  /** During a change the nodes must be a quorum of each configuration. */
  private boolean alwaysSuffices(Set<NodeId> left) {
    return run.eras().without(Set.of()).stream().allMatch(each -> suffices(each, left));
  }

  private boolean suffices(Configuration configuration, Set<NodeId> connected) {
    QuorumSystem quorums = variant.quorums(configuration);
    Set<NodeId> left = new TreeSet<>(connected);
    left.retainAll(quorums.acceptors());
    // A pending era may name a new store, which has no vote in the eras before.
    nodes.stream().filter(node -> !node.isNamedBy(configuration))
        .forEach(node -> left.remove(node.id()));
    Set<NodeId> failed = new TreeSet<>(quorums.acceptors());
    failed.removeAll(left);
    boolean replaced = VariantTraits.of(variant).tolerance(configuration).survives(failed);
    boolean leads = variant.election().fixedLeader(variant.settings())
        .filter(id -> quorums.acceptors().contains(id) && !left.contains(id)).isEmpty();
    return leads && keptLeader.map(left::contains).orElseGet(() -> quorums.isReadQuorum(left))
        && (replaced || quorums.isWriteQuorum(left)) && grantLease(configuration, left);
  }

  /** Beside passive acceptors, more than half of the processes must grant a lease on leadership. */
  private boolean grantLease(Configuration configuration, Set<NodeId> acceptors) {
    if (configuration.passive().isEmpty() || !variant.election().needsLease()) {
      return true;
    }
    long granting = acceptors.stream().filter(configuration::mayLead).count()
        + processes(configuration).size();
    return 2 * granting > configuration.ids().stream().filter(configuration::mayLead).count();
  }

  /**
   * With passive acceptors one process suffices: the one that has applied the most, because passive
   * acceptors do not keep decisions. Under an election by lease, all proposers stay.
   */
  private List<NodeId> processes(Configuration configuration) {
    List<SimulatedNode> proposers = nodes.stream().filter(SimulatedNode::votes)
        .filter(node -> configuration.member(node.id())
            .filter(member -> member.role() == Role.PROPOSER).isPresent())
        .toList();
    if (configuration.passive().isEmpty() || variant.election().needsLease()) {
      return proposers.stream().map(SimulatedNode::id).toList();
    }
    return proposers.stream().max(Comparator.comparingLong(SimulatedNode::applied))
        .map(SimulatedNode::id).stream().toList();
  }
}
