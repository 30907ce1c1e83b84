package io.synod.testkit.simulator.host;

import io.synod.api.host.GroupStatus;
import io.synod.api.host.HostChange;
import io.synod.api.host.Overview;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.host.Request;
import io.synod.host.directory.GroupEntry;
import io.synod.host.directory.Shape;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.SimulationOptions;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.fault.FaultScheduler;
import io.synod.testkit.simulator.network.Addresses;
import io.synod.testkit.simulator.run.Phase;
import io.synod.testkit.simulator.run.operator.Patience;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What the operator of hosts does when the random faults have ended, and does wrong. */
record HostProcedures(HostWorld world, SimulationOptions options, FaultScheduler faults) {
  /** Long enough for hosts to hear each other, and to miss one. */
  private static final long MEETING = 4 * EventSimulator.SECOND;

  List<Phase> phases() {
    return List.of(
        phase(FaultKind.TRUSTED_STATUS, this::trustStatus),
        phase(FaultKind.REFUSED_CHANGE, this::askForTheImpossible),
        phase(FaultKind.WRONG_DIRECTORY, this::useDirectoryOfStranger),
        phase(FaultKind.WRONG_DIRECTORY, new HostNewcomers(world, time())::arrive),
        phase(FaultKind.EMPTIED_FOUNDER, this::emptyFounder),
        phase(FaultKind.EMPTIED_FOUNDER, this::losePowerWhileFounding),
        phase(FaultKind.ROLLING_RESTART, random -> inTurn(random, host -> {})),
        phase(FaultKind.REPLACED_DISKS, this::replaceDisks),
        phase(FaultKind.TRUSTED_STATUS, this::trustPlans));
  }

  private Phase phase(FaultKind kind, Consumer<SeededRandom> steps) {
    return Patience.phase(kind, faults, () -> {
      // A restart would find damage of which no status can know.
      if (world.hosts.stream().noneMatch(SimulatedHost::isSpoiled)) {
        faults.happened(kind);
        steps.accept(world.simulator.stream("operator " + kind.label()));
      }
    });
  }

  private Patience time() {
    return new Patience(world.simulator, world.findings);
  }

  private HostConsole console() {
    return new HostConsole(world, time());
  }

  /**
   * The operator stops each host of which the overview says that it may stop, and all groups must
   * serve. Then any number of hosts fail. The status of each group must be true.
   */
  private void trustStatus(SeededRandom random) {
    List<SimulatedHost> hosts = random.shuffled(world.hosts);
    SimulatedHost asked = hosts.get(0);
    for (SimulatedHost host : hosts.subList(1, hosts.size())) {
      if (console().mayStop(asked, host)) {
        faults.keepDown(host);
        requireService(console().groups(), "ToleratesWhatItSays",
            asked.id() + " has said that " + host.id() + " may stop");
      }
    }
    hosts.subList(1, 2 + random.nextInt(hosts.size() - 1)).stream().filter(SimulatedHost::up)
        .forEach(faults::keepDown);
    time().pass(MEETING);
    console().groups().forEach(group -> console().requireTrueStatus(asked, group));
  }

  /**
   * A group moves, and may get quorums with which its leader outlasts a read quorum. Then its hosts
   * fail, one more than the status says that it tolerates.
   */
  private void trustPlans(SeededRandom random) {
    GroupChanges changes = new GroupChanges(world, console());
    random.shuffled(console().groups()).stream().findFirst().ifPresent(group -> {
      Shape usual = group.entry().orElseThrow().shape();
      changes.move(group, random);
      Optional<Shape> other = changes.withSmallWrites(group).filter(any -> random.nextBoolean());
      other.ifPresent(shape -> changes.reshape(group, shape, random));
      failHostsOf(group, random);
      faults.heal();
      if (other.isPresent()) {
        world.hosts.forEach(host -> console().awaitReady(host, "all hosts run again"));
        changes.reshape(group, usual, random);
      }
    });
  }

  private void failHostsOf(SimulatedGroup group, SeededRandom random) {
    SimulatedHost asked = random.shuffled(world.hosts).get(0);
    for (NodeId name : random.shuffled(group.entry().orElseThrow().layout().hosts())) {
      if (!name.equals(asked.name())) {
        // The number counts members. A group with a master may also need a host for that.
        boolean tolerated = console().status(asked, group)
            .filter(status -> status.tolerates().orElse(0) > 0).isPresent()
            && (!group.entry().orElseThrow().usesMaster() || console().overview(asked)
                .flatMap(Overview::master).filter(its -> !its.needs().contains(name)).isPresent());
        faults.keepDown(world.host(name));
        time().pass(MEETING);
        if (tolerated) {
          requireService(List.of(group), "ToleratesWhatItSays",
              asked.id() + " has said that a group tolerates a failure, and " + name + " is down");
        }
        console().requireTrueStatus(asked, group);
        if (!tolerated) {
          return;
        }
      }
    }
  }

  /** Takes the next host as soon as the last one says that it is ready. */
  private void inTurn(SeededRandom random, Consumer<SimulatedHost> work) {
    List<SimulatedGroup> robust = robust();
    for (SimulatedHost host : random.shuffled(world.hosts)) {
      faults.keepDown(host);
      requireService(robust, "ToleratesWhatItSays",
          "all hosts were ready when the operator stopped " + host.id());
      work.accept(host);
      faults.release(host);
      console().awaitReady(host, host.id() + " was started again");
    }
  }

  /** The operator knows the variants, and keeps the disks if a group needs all its replicas. */
  private void replaceDisks(SeededRandom random) {
    boolean robust = world.groups.values().stream().allMatch(HostProcedures::isRobust);
    inTurn(random, robust ? this::replaceDisk : host -> {});
  }

  private void replaceDisk(SimulatedHost host) {
    if (!host.disk().replicas().isEmpty() && !host.mayLose()) {
      throw time().violated("ToleratesWhatItSays", "all hosts were ready when the operator took"
          + " the disk of " + host.id(), "a group has no quorum without it");
    }
    faults.replaceDisk(host);
  }

  private List<SimulatedGroup> robust() {
    boolean master = isRobust(world.groups.get(GroupEntry.MASTER.generation()));
    return console().groups().stream().filter(group -> master && isRobust(group)).toList();
  }

  /**
   * Whether {@code synod explain} says that {@code group} survives a failure. All its replicas vote
   * now.
   */
  private static boolean isRobust(SimulatedGroup group) {
    Configuration members = group.eras().active();
    return group.entry().isEmpty() || VariantTraits.of(group.variant()).tolerance(members)
        .smallestLoss().size() > 1;
  }

  private void requireService(List<SimulatedGroup> groups, String property, String fact) {
    groups.forEach(group -> console().requireService(group, property, fact, () -> true));
  }

  private void askForTheImpossible(SeededRandom random) {
    SimulatedHost host = random.shuffled(world.hosts).get(0);
    NodeId nobody = NodeId.of("nobody");
    for (HostChange change : List.of(new HostChange.Drain(nobody),
        new HostChange.Move(HostOperator.name(0), host.id(), nobody),
        new HostChange.Delete(GroupEntry.MASTER.name()))) {
      long before = world.master.entries().version();
      List<String> answer = new ArrayList<>();
      host.running().orElseThrow().ask(core -> core.administration().change(change,
          new Request<>() {
            @Override
            public void done(Void result) {
              world.findings.violated("AcceptedChangeWorks", change + " cannot work", "it is done");
            }

            @Override
            public void failed(RuntimeException why) {
              answer.add(why.getMessage());
            }
          }));
      time().require("ChangeEnds", "the operator has asked for " + change, () -> !answer.isEmpty(),
          () -> "there is no answer");
      if (world.master.entries().version() != before) {
        throw time().violated("RefusedHasNoEffect", change + " was refused: " + answer.get(0),
            "the metadata has changed");
      }
    }
  }

  /** A host starts with its directory from an earlier cluster with the same names. */
  private void useDirectoryOfStranger(SeededRandom random) {
    SimulatedHost host = random.shuffled(world.firstHosts()).get(0);
    List<SimulatedGroup> robust = robust();
    String mistake = host.id() + " runs with the directory of another cluster";
    withOtherCluster(random, 3, other -> {
      new HostOperator(other).createAll();
      time().pass(MEETING);
      Addresses own = world.network.addresses();
      faults.keepDown(host);
      own.lead(Addresses.of(host.id()), other.network.addresses(), host.id());
      for (SimulatedHost each : other.hosts) {
        each.crash();
        other.network.addresses().lead(Addresses.of(each.id()), own, each.id());
      }
      SimulatedHost stranger = other.host(host.id());
      stranger.start();
      time().pass(MEETING);
      requireService(robust, "StrangerStopsNobody", mistake);
      time().require("StrangerSaysSo", mistake, () -> !console().isReady(stranger),
          () -> "it says that it is ready");
      stranger.crash();
      own.separate();
    });
  }

  /**
   * Empties the only founder of another cluster, whose oracles would find a second placement
   * service.
   */
  private void emptyFounder(SeededRandom random) {
    withOtherCluster(random, 1, other -> {
      SimulatedHost founder = other.hosts.get(0);
      time().require("ManualWorks", "hosts have joined a single initial host", founder::mayLose,
          () -> "the placement service still depends on that one");
      founder.crash();
      founder.spoil(SimulatedHost.Content.SOUND);
      founder.disk().wipe();
      founder.start();
      console().awaitReady(founder, "the only initial host has started with an empty disk");
    });
  }

  /** All first replicas of a group come back empty. Its passive acceptors keep what they saw. */
  private void losePowerWhileFounding(SeededRandom random) {
    world.options.variants().stream().filter(variant -> VariantTraits.of(variant).hasPassive())
        .findFirst().ifPresent(variant -> withOtherCluster(random, 3, other -> {
          time().pass(MEETING);
          other.disks.loseAllUnforced();
          other.running().forEach(host -> host.crashAfterCreation(MEETING / 16));
          new HostOperator(other).createAll();
          time().pass(MEETING);
          other.firstHosts().forEach(SimulatedHost::heal);
          other.firstHosts().forEach(SimulatedHost::start);
          SimulatedHost asked = other.hosts.get(0);
          for (SimulatedGroup group : List.copyOf(other.groups.values())) {
            time().require("ManualWorks", "all hosts have crashed while they created groups",
                () -> group.id().equals(GroupEntry.MASTER) || console().showsHealthy(asked, group),
                () -> group.id() + " is not healthy: " + console().overview(asked).stream()
                    .flatMap(view -> view.groups().stream()).map(GroupStatus::problems).toList());
          }
        }));
  }

  private void withOtherCluster(SeededRandom random, int founders, Consumer<HostWorld> steps) {
    HostWorld other = new HostWorld(options.withSeed(random.nextLong()),
        world.options.withoutLog(), world.settings, founders, Optional.empty());
    time().beside(other.simulator, "the other cluster", () -> {
      other.firstHosts().forEach(SimulatedHost::start);
      other.firstHosts().forEach(host -> console().awaitReady(host, "new hosts have started"));
      steps.accept(other);
    });
  }
}
