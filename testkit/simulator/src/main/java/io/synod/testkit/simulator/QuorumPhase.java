package io.synod.testkit.simulator;

import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.NodeId;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Role;
import io.synod.testkit.oracle.Violation;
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
  private static final long NOTICED = 4 * EventSimulator.SECOND;
  private static final long MAX = 60 * EventSimulator.SECOND;
  private static final long AGAIN = EventSimulator.SECOND;
  private static final long LOOK = 10 * EventSimulator.MILLI;
  /** With these quorums, a master replaces acceptors that do not answer. */
  private static final String ALL = "all";

  private final EventSimulator simulator;
  private final Variant variant;
  private final List<SimulatedNode> nodes;
  private final Reconfigurer reconfigurer;
  private final NetworkFaults network;
  private final SimulatedPassiveAcceptors passives;
  private final Workload workload;
  private final SeededRandom random;
  /**
   * The leader, if it must stay connected because the other nodes could not elect a new one;
   * usually empty.
   */
  private Optional<NodeId> keptLeader = Optional.empty();

  QuorumPhase(
      EventSimulator simulator, Variant variant, List<SimulatedNode> nodes,
      Reconfigurer reconfigurer,
      NetworkFaults network, SimulatedPassiveAcceptors passives, Workload workload) {
    this.simulator = simulator;
    this.variant = variant;
    this.nodes = nodes;
    this.reconfigurer = reconfigurer;
    this.network = network;
    this.passives = passives;
    this.workload = workload;
    this.random = simulator.stream("connected quorum");
  }

  /**
   * Runs until a command is decided or the time limit has passed; returns false if the seed draws
   * no such phase.
   */
  boolean run() {
    Configuration configuration = reconfigurer.current();
    if (random.nextBoolean() && mayKeepLeader(configuration)) {
      keptLeader = nodes.stream().filter(SimulatedNode::leading).map(SimulatedNode::id).findFirst();
    }
    Set<NodeId> connected = draw(configuration);
    if (connected.isEmpty() || !counts(configuration)) {
      return false;
    }
    List<SimulatedNode> others =
        nodes.stream().filter(node -> !connected.contains(node.id())).toList();
    if (keptLeader.isPresent()) {
      network.calm(); // A late report could depose this leader, and no other node could replace it.
    }
    part(connected, others);
    configuration.passive().forEach(
        disk -> passives.away(disk.id(), !connected.contains(disk.id())));
    List<SimulatedNode> unconfirmable = unconfirmable(configuration, connected);
    long starts = starts(unconfirmable);
    simulator.runUntil(simulator.now() + NOTICED + passives.timeLimit());
    if (!decides(connected) && counts(configuration) && starts(unconfirmable) == starts) {
      simulator.violated(new Violation(
          "ProgressWithQuorum",
          connected + keptLeader.map(id -> " with the leader " + id).orElse("")
              + " hold a quorum of " + configuration.quorum() + " over "
              + configuration.acceptors() + " and reach each other",
          "for " + MAX / EventSimulator.SECOND + " s no command was decided", simulator.now()));
    }
    network.heal();
    passives.heal();
    others.forEach(SimulatedNode::heal);
    return true;
  }

  /**
   * An earlier request for a change may still take effect, even if it came from disconnected nodes.
   */
  private boolean counts(Configuration configuration) {
    return !reconfigurer.changing() && reconfigurer.current().equals(configuration);
  }

  /**
   * The connected acceptors that could not vote again after a restart, which a broken command from
   * the time of the faults can still cause. Passive acceptors cannot tell whether a store is an old
   * copy, so a restarted acceptor waits for processes that are a quorum with it.
   */
  private List<SimulatedNode> unconfirmable(Configuration configuration, Set<NodeId> connected) {
    QuorumSystem quorums = variant.quorums(configuration);
    Set<NodeId> processes = new TreeSet<>(connected);
    configuration.passive().forEach(member -> processes.remove(member.id()));
    return quorums.isReadQuorum(processes) || quorums.isWriteQuorum(processes) ? List.of()
        : nodes.stream().filter(node -> processes.contains(node.id()))
            .filter(node -> configuration.acceptors().contains(node.id())).toList();
  }

  private static long starts(List<SimulatedNode> those) {
    return those.stream().mapToLong(SimulatedNode::starts).sum();
  }

  /** With a master, the disconnected nodes could still change the configuration. */
  private void part(Set<NodeId> connected, List<SimulatedNode> others) {
    for (SimulatedNode other : others) {
      if (replacesSilent()) {
        other.pause(NOTICED + 2 * MAX);
      }
      nodes.stream().filter(node -> connected.contains(node.id()))
          .forEach(node -> network.cutBoth(node.index(), other.index()));
    }
  }

  private boolean replacesSilent() {
    return variant.reconfig().name().equals("master");
  }

  private boolean decides(Set<NodeId> connected) {
    List<SimulatedNode> replicas = nodes.stream()
        .filter(node -> connected.contains(node.id()) && node.up()).toList();
    long before = applied(replicas);
    long deadline = simulator.now() + MAX;
    while (simulator.violations().isEmpty() && simulator.now() < deadline) {
      replicas.forEach(node -> workload.submitThrough(node.index()));
      long again = simulator.now() + AGAIN;
      while (simulator.violations().isEmpty() && simulator.now() < again) {
        simulator.runUntil(simulator.now() + LOOK);
        if (applied(replicas) > before) {
          return true;
        }
      }
    }
    return !simulator.violations().isEmpty();
  }

  private static long applied(List<SimulatedNode> replicas) {
    return replicas.stream()
        .filter(SimulatedNode::up).mapToLong(SimulatedNode::applied).max().orElse(0);
  }

  /**
   * Removes nodes one after the other as long as the others suffice; empty if no node can be
   * removed.
   */
  private Set<NodeId> draw(Configuration configuration) {
    List<NodeId> voting = new ArrayList<>(configuration.acceptors());
    voting.removeIf(id -> nodes.stream().anyMatch(node -> node.id().equals(id) && !node.votes()));
    Set<NodeId> left = new TreeSet<>(voting);
    QuorumSystem quorums = variant.quorums(configuration);
    while (!voting.isEmpty()) {
      NodeId one = voting.remove(random.nextInt(voting.size()));
      left.remove(one);
      if (!suffices(configuration, quorums, left)) {
        left.add(one);
      }
    }
    if (!suffices(configuration, quorums, left)) {
      return Set.of(); // Lost stores have not been replaced yet.
    }
    left.addAll(processes(configuration));
    return left.size() == configuration.members().size() ? Set.of() : left;
  }

  /** The classic mode reads for each command, and under other elections leaders give up sooner. */
  private boolean mayKeepLeader(Configuration configuration) {
    return variant.election().name().equals("omega") && !replacesSilent()
        && !variant.countsCrashes() && configuration.passive().isEmpty()
        && configuration.mode().equals(Optional.of(ConsensusMode.FAST));
  }

  private boolean suffices(
      Configuration configuration, QuorumSystem quorums, Set<NodeId> left) {
    boolean replaced = replacesSilent() && configuration.quorum().equals(ALL);
    boolean leads = variant.election().fixedLeader(variant.settings())
        .filter(id -> quorums.acceptors().contains(id) && !left.contains(id)).isEmpty();
    return leads && keptLeader.map(left::contains).orElseGet(() -> quorums.isReadQuorum(left))
        && (replaced || quorums.isWriteQuorum(left));
  }

  /**
   * With passive acceptors one process suffices: the one that has applied the most, because passive
   * acceptors do not keep decisions. An election by lease needs more than half of the processes.
   */
  private List<NodeId> processes(Configuration configuration) {
    List<SimulatedNode> proposers = nodes.stream().filter(SimulatedNode::votes)
        .filter(node -> configuration.member(node.id())
            .filter(member -> member.role() == Role.PROPOSER).isPresent())
        .toList();
    if (configuration.passive().isEmpty() || variant.election().name().equals("lease")) {
      return proposers.stream().map(SimulatedNode::id).toList();
    }
    return proposers.stream().max(Comparator.comparingLong(SimulatedNode::applied))
        .map(SimulatedNode::id).stream().toList();
  }
}
