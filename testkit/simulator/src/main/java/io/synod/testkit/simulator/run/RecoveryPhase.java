package io.synod.testkit.simulator.run;

import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.ReplicaState;
import io.synod.testkit.oracle.Violation;
import io.synod.testkit.oracle.layer.LeaderDecidesInTime;
import io.synod.testkit.simulator.network.SimulatedNetwork;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;
import java.util.function.Supplier;

/**
 * The end of a run. All faults have ended. Within a limited time, all requests of clients must be
 * answered, all replicas must agree, and a stable leader must decide in time.
 */
final class RecoveryPhase {
  private static final long MAX = 60 * EventSimulator.SECOND;
  /** The time for electing a leader and comparing logs. */
  private static final long SETTLING = 5 * EventSimulator.SECOND;
  private static final long LOOK = 10 * EventSimulator.MILLI;

  private final EventSimulator simulator;
  private final Supplier<List<SimulatedNode>> members;
  private final SimulatedNetwork network;
  private final Workload workload;
  private final Observer observer;
  private final LeaderDecidesInTime inTime;
  private SimulatedNode leader;
  private long longestDelay;
  private long longestForce;

  RecoveryPhase(
      EventSimulator simulator, Supplier<List<SimulatedNode>> members, SimulatedNetwork network,
      Workload workload, Observer observer, LeaderDecidesInTime inTime) {
    this.simulator = simulator;
    this.members = members;
    this.network = network;
    this.workload = workload;
    this.observer = observer;
    this.inTime = inTime;
  }

  /**
   * Must be called immediately after the faults have ended. Runs until all requirements hold, which
   * returns true, or until the first violation or loss of data.
   */
  boolean run() {
    workload.finish();
    measure();
    longestDelay = 0;
    longestForce = 0;
    long deadline = simulator.now() + MAX;
    while (simulator.violations().isEmpty() && !simulator.dataLost() && !converged()) {
      if (simulator.now() >= deadline) {
        violatedLiveness();
        return false;
      }
      simulator.runUntil(simulator.now() + LOOK);
      lookAtLeader();
    }
    return simulator.violations().isEmpty();
  }

  /**
   * After a loss of data that no node could detect: nodes that differ from the others must stop, or
   * there is no leader until an operator selects a copy.
   */
  void runAfterLoss() {
    workload.finish();
    long deadline = simulator.now() + MAX;
    simulator.runUntil(simulator.now() + SETTLING);
    while (simulator.violations().isEmpty() && !leaderIsFollowed()) {
      if (simulator.now() >= deadline) {
        simulator.violated(new Violation(
            "DifferentLogsFound", "a rolled-back store has voted, and no node could know it",
            MAX / EventSimulator.SECOND + " s after all faults ended a node leads, and the replicas"
                + " are at " + members.get().stream().map(this::statusOf).toList(),
            simulator.now()));
      }
      simulator.runUntil(simulator.now() + LOOK);
    }
  }

  /** Whether no node leads, or all have the state of the leader. */
  private boolean leaderIsFollowed() {
    List<SimulatedNode> nodes = members.get();
    return nodes.stream().filter(SimulatedNode::leading).map(SimulatedNode::replica)
        .allMatch(leader -> nodes.stream().allMatch(node -> node.up()
            && node.replica().count() == leader.count()
            && node.replica().digest() == leader.digest()));
  }

  private void lookAtLeader() {
    measure();
    List<SimulatedNode> nodes = members.get();
    SimulatedNode trusted = trustedByAll(nodes);
    long decided = nodes.stream()
        .filter(SimulatedNode::up).mapToLong(SimulatedNode::applied).max().orElse(0);
    if (trusted != null && trusted.awaitsFounders()) {
      inTime.awaitsFounders();
      trusted = null;
    }
    if (trusted == null || trusted != leader) {
      leader = null;
      inTime.ends();
    }
    boolean ready = trusted != null && trusted != leader && trusted.applied() == decided;
    if (ready && !trusted.changesNothing()) {
      inTime.changes();
    } else if (ready) {
      leader = trusted;
      inTime.leads(trusted.id(), simulator.now(), decided);
      workload.submitThrough(trusted.index());
    }
    if (leader != null) {
      inTime.judge(simulator.now(), leader.applied(), longestDelay + longestForce + LOOK);
    }
  }

  /** The node that all nodes trust as the leader, if all are running; otherwise null. */
  private static SimulatedNode trustedByAll(List<SimulatedNode> nodes) {
    if (!nodes.stream().allMatch(SimulatedNode::up)) {
      return null;
    }
    for (SimulatedNode candidate : nodes) {
      if (nodes.stream().allMatch(node -> node.trusts(candidate.id()))) {
        return candidate;
      }
    }
    return null;
  }

  private void measure() {
    longestDelay = Math.max(longestDelay, network.takeLongestDelay());
    for (SimulatedNode node : members.get()) {
      longestForce = Math.max(longestForce, node.disk().takeLongestForce());
    }
  }

  private boolean converged() {
    if (!workload.satisfied() || !observer.settled()) {
      return false;
    }
    ReplicaState first = null;
    for (SimulatedNode node : members.get()) {
      if (!node.up()) {
        return false;
      }
      ReplicaState replica = node.replica();
      first = first == null ? replica : first;
      if (first.count() != replica.count() || first.digest() != replica.digest()) {
        return false;
      }
    }
    return true;
  }

  private String statusOf(SimulatedNode node) {
    return node.up() ? node.replica().toString() : node.id() + " is down";
  }

  private void violatedLiveness() {
    if (!observer.settled()) {
      observer.ended(List.of()); // The clients that still wait report what they wait for.
      return;
    }
    String facts = workload.satisfied() ? "all clients are answered" : workload.waiting();
    simulator.violated(new Violation(
        "Liveness",
        "all faults ended " + MAX / EventSimulator.SECOND + " s ago",
        facts + "; the replicas are at " + members.get().stream().map(this::statusOf).toList(),
        simulator.now()));
  }
}
