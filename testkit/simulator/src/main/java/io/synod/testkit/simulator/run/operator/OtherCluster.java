package io.synod.testkit.simulator.run.operator;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.quorum.MajorityPlugin;
import io.synod.testkit.oracle.Command;
import io.synod.testkit.oracle.MachineObserver;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.machine.ReplicaDeterminism;
import io.synod.testkit.simulator.SimulatedSites;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.disk.DiskFaults;
import io.synod.testkit.simulator.machine.Application;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.network.Addresses;
import io.synod.testkit.simulator.network.NetworkFaults;
import io.synod.testkit.simulator.node.ClusterSpec;
import io.synod.testkit.simulator.node.Findings;
import io.synod.testkit.simulator.node.SimulatedMaster;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import io.synod.testkit.simulator.run.ClusterBuilder;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.FaultCounts;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A second cluster of the same variant and application, with the same names for itself and its
 * nodes. It has its own network, master and passive acceptors, and no faults. Its one oracle is
 * that no two replicas apply different commands.
 */
final class OtherCluster {
  private final Site site;
  private final Configuration first;
  private final EventSimulator simulator;
  private final List<SimulatedNode> nodes = new ArrayList<>();
  private final Addresses addresses;
  private final Application application;
  private final SeededRandom commands;

  /** With these first members. Its nodes are down. */
  OtherCluster(Site site, SeededRandom random, Configuration first) {
    this.site = site;
    this.first = first;
    this.simulator = new EventSimulator(random.nextLong());
    this.commands = simulator.stream("commands");
    this.application = site.run().workload().application();
    simulator.skip(site.run().simulator().now());
    Variant variant = site.run().variant();
    Findings findings = new Findings(simulator);
    Observer oracle = new ReplicaDeterminism(findings);
    FaultCounts none = new FaultCounts();
    List<NodeId> ids = ClusterBuilder.ids(Math.max(3, site.run().nodes().size()));
    ClusterSpec spec = new ClusterSpec(simulator, first, ids,
        site.options().processes().apply(variant), site.options().codec().get(),
        variant.settings(), oracle, findings,
        run -> new CheckedStateMachine(run, oracle, application, new MachineObserver() {}),
        new SimulatedMaster(simulator, oracle, false),
        new SimulatedPassiveAcceptors(simulator, oracle, none, variant.passive()));
    NetworkFaults links = new NetworkFaults(ids.size(), none);
    this.addresses = ClusterBuilder.of(spec, links, new DiskFaults(none), nodes).addresses();
    addresses.listenBeforeFounding(variant.settings());
    addresses.compareIds(site.addresses().comparesIds());
    site.options().onDisk().ifPresent(parts -> nodes.forEach(node -> node.keepOnDisk(parts)));
    site.run().dropLists(nodes);
  }

  /** One whose file names only that node, as after a restore. */
  static OtherCluster ofOne(Site site, SeededRandom random, NodeId only) {
    return ofOne(site, random, Seat.of(only, Addresses.of(only)));
  }

  static OtherCluster ofOne(Site site, SeededRandom random, Seat seat) {
    Variant variant = site.run().variant();
    boolean needsMore = !List.of("all", "cheap").contains(variant.quorumSpec());
    Configuration alone = ClusterBuilder.initial(variant, List.of(seat));
    return new OtherCluster(site, random, needsMore ? alone.quorum(MajorityPlugin.NAME) : alone);
  }

  /** Whether any node can run the variant alone. */
  static boolean mayBeOfOne(Site site) {
    Variant variant = site.run().variant();
    return variant.register().stable()
        && variant.election().fixedLeader(variant.settings()).isEmpty();
  }

  /** One that begins with the members that the run began with. */
  static OtherCluster twin(Site site, SeededRandom random) {
    return new OtherCluster(site, random, site.run().eras().of(Era.ZERO));
  }

  /** It lives during these steps only. */
  void during(Runnable steps) {
    try {
      site.time().beside(simulator, "the other cluster", steps);
    } finally {
      site.addresses().separate();
    }
  }

  /** Starts the first members, and gives them so many commands. */
  void found(int count) {
    console().named(first.ids()).forEach(SimulatedNode::start);
    console().awaitReady(console().members(), "all first members of a new cluster run");
    console().requireService(count, "ManualWorks", "all first members of a new cluster are ready");
  }

  /** Adds empty nodes to its only one, as the manual says, until it has three. */
  void grow() {
    Console console = console();
    for (SimulatedNode node : nodes.stream().filter(each -> !each.up()).limit(2).toList()) {
      node.start();
      Change add = new Change.Add(SimulatedSites.of(site.run().variant())
          .place(Seat.of(node.id(), Addresses.of(node.id()))));
      ChangeOutcome outcome =
          console.change(console.awaitLeader(), add, 30 * EventSimulator.SECOND);
      if (!(outcome instanceof ChangeOutcome.Active)) {
        throw site.time().violated(
            "ManualWorks", "the operator asks a new cluster to " + add.text(), "it is " + outcome);
      }
    }
    console.awaitReady(console.members(), "a new cluster has grown");
  }

  /**
   * Its node of that name moves to the machine of that member of the run, which is down. That is
   * what a start with the other directory amounts to.
   */
  void moveTo(SimulatedNode member) {
    site.addresses().lead(Addresses.of(member.id()), addresses, member.id());
    startBeside(member);
  }

  /** Its node of that name runs alone and calls the members of the run. */
  void startBeside(SimulatedNode member) {
    for (SimulatedNode node : nodes) {
      node.crash();
      addresses.lead(Addresses.of(node.id()), site.addresses(), node.id());
    }
    node(member.id()).start();
  }

  Console console() {
    return new Console(site.time(), nodes,
        (node, then) -> node.event(() -> node.machine().submit(nextCommand(), then::accept)));
  }

  byte[] nextCommand() {
    return CheckedStateMachine.encode(
        new Command(commands.nextLong(), 1, false), application.commands().apply(commands));
  }

  SimulatedNode node(NodeId id) {
    return console().named(Set.of(id)).get(0);
  }

  Addresses addresses() {
    return addresses;
  }
}
