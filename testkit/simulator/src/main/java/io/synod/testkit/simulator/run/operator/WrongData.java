package io.synod.testkit.simulator.run.operator;

import io.synod.api.membership.Change;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.node.Backups;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.quorum.OwnQuorums;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Starts a member with data that is not its own. The cluster must go on, and that node say so. */
record WrongData(Site site) {
  /** Long enough for a stranger to be elected, or to send its snapshot. */
  private static final long MEETING = 3 * EventSimulator.SECOND;

  /** The directory is of an earlier cluster of the same name, whose log may be longer. */
  void useDirectoryOfStranger(SeededRandom random) {
    Configuration first = site.run().eras().of(Era.ZERO);
    victim(random, node -> first.learners().contains(node.id())).ifPresent(member -> {
      OtherCluster other = OtherCluster.twin(site, random);
      other.during(() -> {
        long asLong = random.nextBoolean() ? member.applied() : 0;
        other.found((int) asLong + 1 + random.nextInt(site.manyCommands()));
        if (random.nextBoolean()) { // a later era
          other.console().change(other.console().awaitLeader(),
              new Change.Quorum(OwnQuorums.SOUND), EventSimulator.SECOND);
        }
        meet(FaultKind.WRONG_DIRECTORY, other, member);
      });
    });
  }

  /** The operator takes a backup for a way to repair one member of a running cluster. */
  void restoreIntoMember(SeededRandom random) {
    victim(random, node -> true).ifPresent(member -> {
      NewClusters clusters = new NewClusters(site);
      Backups.Backup backup = clusters.backUp(member);
      site.console().requireService(3, "ManualWorks", "a backup was made");
      OtherCluster other = OtherCluster.ofOne(site, random, member.id());
      other.during(() -> {
        clusters.fill(
            other.node(member.id()), first -> first.restore(site.run().variant(), backup));
        meet(FaultKind.WRONG_BACKUP, other, member);
      });
    });
  }

  private Optional<SimulatedNode> victim(SeededRandom random, Predicate<SimulatedNode> fits) {
    return random.shuffled(site.console().replicas()).stream().filter(site::tolerates).filter(fits)
        .findFirst();
  }

  private void meet(FaultKind kind, OtherCluster other, SimulatedNode member) {
    String mistake = member.id() + " runs with the data of another cluster";
    SimulatedNode stranger = other.node(member.id());
    site.run().faults().happened(kind);
    site.run().faults().keepDown(member);
    other.moveTo(member);
    site.time().pass(MEETING);
    site.console().requireService(3, "StrangerStopsNobody", mistake);
    requireNotHealthy(stranger, other.console(), mistake);
    stranger.crash();
    site.addresses().separate();
    site.run().faults().release(member);
    site.console().awaitReady(site.console().members(), member.id() + " has its own data again");
  }

  /**
   * A cluster has grown from one node, whose file still names only itself. That node loses its
   * disk, and starts while the others run, or while they are down.
   */
  void emptyFounder(SeededRandom random) {
    site.run().faults().happened(FaultKind.EMPTIED_FOUNDER);
    NodeId name = site.run().nodes().get(0).id();
    OtherCluster grown = OtherCluster.ofOne(site, random, name);
    SimulatedNode founder = grown.node(name);
    grown.during(() -> {
      founder.start();
      grown.grow();
      grown.console().requireService(3, "ManualWorks", "a new cluster has grown");
      List<SimulatedNode> members = grown.console().members();
      boolean alone = random.nextBoolean();
      members.stream().filter(node -> alone || node == founder).forEach(SimulatedNode::crash);
      founder.disk().wipe();
      founder.start();
      if (alone) {
        site.time().pass(MEETING);
        members.stream().filter(node -> node != founder).forEach(SimulatedNode::start);
        site.time().pass(MEETING);
      }
      // The oracle of that cluster finds a command that the founder applies by itself.
      site.time().await(MEETING, () -> grown.console().applies(founder, MEETING / 16));
    });
  }

  /** One that is a quorum by its weight, or with its master or disks, goes on, but must warn. */
  private void requireNotHealthy(SimulatedNode stranger, Console its, String mistake) {
    site.time().require("StrangerSaysSo", mistake, () -> !Console.isReady(stranger)
        || mayGoOn(stranger.id(), its.active())
            && stranger.process().warning().orElse("").contains("another cluster"),
        () -> "it says that it is ready");
  }

  private boolean mayGoOn(NodeId alone, Configuration members) {
    Set<NodeId> others = new TreeSet<>(members.ids());
    others.remove(alone);
    VariantTraits traits = VariantTraits.of(site.run().variant());
    return traits.mayLeadAlone()
        || !others.isEmpty() && traits.tolerance(members).decidesWithout(others);
  }
}
