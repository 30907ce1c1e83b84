package io.synod.testkit.simulator;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.codec.KryoCodec;
import io.synod.testkit.oracle.MachineObservers;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.Observers;
import io.synod.testkit.oracle.Violation;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.oracle.machine.Linearizability;
import io.synod.testkit.simulator.disk.DiskFaults;
import io.synod.testkit.simulator.disk.SimulatedDisk;
import io.synod.testkit.simulator.fault.PartitionPattern;
import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.machine.KeyValueHistory;
import io.synod.testkit.simulator.network.DelayShape;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.network.SimulatedNetwork;
import io.synod.testkit.simulator.node.ClusterSpec;
import io.synod.testkit.simulator.node.SimulatedMaster;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.node.SimulatedReplica;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import io.synod.testkit.simulator.workload.Workload;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.FaultCounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Nodes under load in virtual time, whose leader or other nodes can be disconnected. */
final class CutOffLeader {
  private static final int COMMAND_BYTES = 40;

  private final EventSimulator simulator;
  private final NetworkFaults faults;
  private final DiskFaults disks = new DiskFaults();
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final Workload workload;
  private SimulatedNode leader;
  private NodeId lastProposer;

  /** Three nodes. */
  CutOffLeader(Variant variant, Alteration alteration, long seed) {
    this(variant, alteration, seed, 3);
  }

  CutOffLeader(Variant variant, long seed, int size) {
    this(variant, Alteration.NONE, seed, size);
  }

  private CutOffLeader(Variant variant, Alteration alteration, long seed, int size) {
    simulator = new EventSimulator(seed);
    faults = new NetworkFaults(size);
    ViolationReporter reporter = (property, first, second) ->
        simulator.violated(new Violation(property, first, second, simulator.now()));
    Observer oracle = new Observers(List.of(new Linearizability(reporter), new Proposers()));
    Configuration initial = new Configuration(
        IntStream.rangeClosed(1, size)
            .mapToObj(i -> Member.initial("n" + i, "n" + i + ":1")).toList(),
        variant.quorum().name());
    Application application = KeyValueHistory.application(COMMAND_BYTES);
    ClusterSpec spec = new ClusterSpec(
        simulator, initial, initial.ids(), SimulatedReplica.factory(variant, alteration),
        new KryoCodec(), variant.settings(), oracle, reporter, run -> new CheckedStateMachine(
            run, oracle, application, MachineObservers.oracles(reporter, application.model())),
        new SimulatedMaster(simulator, oracle, false),
        new SimulatedPassiveAcceptors(simulator, oracle, new FaultCounts(), "none"));
    SimulatedNetwork network = new SimulatedNetwork(
        simulator, size, spec.codec(), faults,
        (from, to, bytes) -> nodes.get(to).arrived(initial.ids().get(from), bytes));
    faults.usual(EventSimulator.MILLI / 2);
    for (int i = 0; i < size; i++) {
      SimulatedDisk disk = new SimulatedDisk(
          simulator, initial.ids().get(i).name(), true, disks);
      nodes.add(new SimulatedNode(spec, i, network, disk));
    }
    workload = new Workload(
        simulator, oracle, nodes, application,
        new Workload.Load(6, 10 * EventSimulator.MILLI, false, true, Alteration.NONE));
  }

  private final class Proposers implements Observer {
    @Override
    public void sent(NodeRun from, NodeId to, Message message) {
      if (message instanceof RegisterMessage.Accept) {
        lastProposer = from.node();
      }
    }
  }

  /** Without faults: one node leads and holds a lease because of reads. */
  void lead() {
    nodes.forEach(SimulatedNode::start);
    goOn(Duration.ofMillis(500)); // a node that leads only for a moment must get no lease
    workload.start();
    readEverywhere();
    goOn(Duration.ofMillis(1_500));
  }

  /** Clients leave a node that is cut off, but a program that embeds it does not. */
  private void readEverywhere() {
    nodes.forEach(node -> workload.leaseRead(node.index()));
    simulator.after(10 * EventSimulator.MILLI, () -> {
      nodes.forEach(node -> workload.submitThrough(node.index()));
      readEverywhere();
    });
  }

  /** The links of that pattern around the leader; returns the hub, if the pattern has one. */
  SimulatedNode partition(PartitionPattern pattern) {
    leader = whoLeads();
    faults.cut(pattern.links(leader.index(), nodes.size()));
    return nodes.get(PartitionPattern.hub(leader.index(), nodes.size()));
  }

  List<SimulatedNode> nodes() {
    return nodes;
  }

  private SimulatedNode whoLeads() {
    return nodes.stream().filter(node -> node.id().equals(lastProposer)).findFirst()
        .orElseThrow();
  }

  void cutOff() {
    leader = whoLeads();
    for (SimulatedNode other : others()) {
      faults.cutBoth(leader.index(), other.index());
    }
  }

  /**
   * From now on messages need that long to reach the leader. After twice this time those of
   * the leader are lost; earlier answers still arrive.
   */
  void answerLate(Duration delay) {
    leader = whoLeads();
    faults.shape(DelayShape.CONSTANT);
    others().forEach(node -> faults.slow(node.index(), leader.index(), delay.toNanos()));
    goOn(delay.multipliedBy(2));
    others().forEach(node -> faults.cutLink(leader.index(), node.index()));
    goOn(delay);
  }

  /** Sets the wall clock of the leader back by an hour. */
  void setBack() {
    leader.clock().jumpWall(-3_600_000);
  }

  /** From now on the leader's clock is as slow and all others are as fast as the bound allows. */
  void driftApart() {
    leader.clock().rate(0.95);
    others().forEach(node -> node.clock().rate(1.05));
  }

  private List<SimulatedNode> others() {
    return nodes.stream().filter(node -> node != leader).toList();
  }

  /** From now on the snapshot code of the state machine throws an exception. */
  void failSnapshots() {
    disks.failingSnapshots(1);
  }

  void restartOthers() {
    for (SimulatedNode node : others()) {
      node.crash();
      node.start();
    }
  }

  void goOn(Duration time) {
    simulator.runUntil(simulator.now() + time.toNanos());
  }

  /** The progress of the connected nodes. */
  long applied() {
    return others().get(0).replica().applied().number();
  }

  List<Violation> violations() {
    return simulator.violations();
  }
}
