package io.synod.testkit.simulator.run.operator;

import io.synod.api.membership.Seat;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.FixedLimit;
import io.synod.api.transport.PeerAddress;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.SimulatedSites;
import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.network.Addresses;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.run.Phase;
import io.synod.testkit.simulator.run.RunParts;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The cluster of a run, as its operator has it.
 *
 * @param addresses of its network
 */
public record Site(RunParts run, SimulationOptions options, Addresses addresses) {
  /** What the operator does when the random faults have ended, in this order. */
  public List<Phase> phases() {
    addresses.compareIds(run.simulator().stream("handshakes").nextBoolean());
    Maintenance maintenance = new Maintenance(this);
    WrongChanges changes = new WrongChanges(this);
    WrongData data = new WrongData(this);
    NewClusters clusters = new NewClusters(this);
    return List.of(
        Patience.phase(FaultKind.TRUSTED_STATUS, run.faults(), new TrustedStatus(this)::run),
        repaired(FaultKind.ROLLING_RESTART, maintenance::restartAll),
        repaired(FaultKind.REPLACED_DISKS, maintenance::replaceAllDisks),
        repaired(FaultKind.REBUILT_REPLICA, maintenance::rebuildOne),
        repaired(FaultKind.CLOSED_MEMBER, new Handovers(this)::closeOne),
        repaired(FaultKind.TRANSFERRED_LEADERSHIP, new Handovers(this)::transfer),
        repaired(FaultKind.LAGGING_MACHINE, new LaggingMachines(this)::run),
        repaired(FaultKind.LAGGING_MACHINE, new UnequalMachines(this)::run),
        repaired(FaultKind.LAGGING_MACHINE, new ClientOverload(this)::run),
        repaired(FaultKind.LAGGING_MACHINE, new LongBacklog(this)::run),
        repaired(FaultKind.RESTORED_BACKUP, clusters::restore),
        repaired(FaultKind.FORCED_CLUSTER, clusters::force),
        repaired(FaultKind.IMPORTED_STATE, clusters::importState),
        repaired(FaultKind.EMPTIED_FOUNDER, data::emptyFounder),
        repaired(FaultKind.WRONG_DIRECTORY, data::useDirectoryOfStranger),
        repaired(FaultKind.WRONG_DIRECTORY, new Newcomers(this)::arrive),
        repaired(FaultKind.WRONG_BACKUP, data::restoreIntoMember),
        repaired(FaultKind.WRONG_ADDRESS, changes::giveWrongAddress),
        repaired(FaultKind.REFUSED_CHANGE, changes::askForTheImpossible),
        repaired(FaultKind.REFUSED_CHANGE, new AdvisedChanges(this)::giveVote),
        repaired(FaultKind.MISSING_PLUGIN, changes::forgetPlugin),
        repaired(FaultKind.TRUSTED_STATUS, new PlannedChanges(this)::run),
        repaired(FaultKind.TRUSTED_STATUS, new TrustedStatus(this)::whileFaultsLast));
  }

  /** Nobody begins such work in a cluster that still needs a repair. */
  private Phase repaired(FaultKind kind, Consumer<SeededRandom> steps) {
    return Patience.phase(kind, run.faults(), () -> {
      console().awaitEndOfChanges();
      replaceDamagedStores();
      console().awaitReady(console().members(), "the operator has done what each status says");
      steps.accept(run.simulator().stream("operator " + kind.label()));
    });
  }

  /** As after {@code synod log verify}. No status can know of damage that nobody has read. */
  void replaceDamagedStores() {
    console().members().stream().filter(node -> !run.faults().hasSoundStore(node))
        .filter(node -> tolerates(node)).forEach(this::replaceDisk);
  }

  /** The steps of 'Lost disk' in the manual. */
  void replaceDisk(SimulatedNode node) {
    run.faults().keepDown(node);
    run.faults().replaceDisk(node);
    node.asNewIncarnation();
    run.faults().release(node);
    // The members ask an idle auxiliary only once a minute, so its status gives no advice yet.
    if (console().active().isAuxiliary(node.id())) {
      console().replaceUnlessReady(node);
    }
    console().awaitReady(List.of(node), node.id() + " has got an empty disk, as the manual says");
  }

  /** Whether {@code synod explain} says that the cluster goes on without that member. */
  boolean tolerates(SimulatedNode node) {
    return run.tolerates(console().active(), Set.of(node.id()));
  }

  /** The running nodes that could become members. */
  List<SimulatedNode> spares() {
    return run.nodes().stream().filter(node -> node.up() && run.faults().hasSoundStore(node)
        && console().active().member(node.id()).isEmpty()).toList();
  }

  /** That node at that address, in the site that it has as a member, or else in its machine's. */
  Seat seat(NodeId id, PeerAddress address) {
    Seat plain = Seat.of(id, address);
    return console().active().member(id).flatMap(Member::site).map(plain::in)
        .orElseGet(() -> SimulatedSites.of(run.variant()).place(plain));
  }

  /** Cuts the links between these nodes and all others. */
  void cutOff(List<SimulatedNode> some) {
    run.nodes().stream().filter(node -> !some.contains(node))
        .forEach(node -> some.forEach(one -> run.network().cutBoth(one.index(), node.index())));
  }

  Patience time() {
    return new Patience(run.simulator(), run.reporter());
  }

  Console console() {
    return new Console(time(), run.nodes(),
        (node, then) -> run.workload().submitter(node.index()).submitAny(then));
  }

  /** Enough commands to pass the limits of this run, if these are small. */
  int manyCommands() {
    return 5 + 300 * run.variant().settings().get(FixedLimit.TIMES_LEAST);
  }
}
