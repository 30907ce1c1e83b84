package io.synod.testkit.simulator.run.operator;

import io.synod.api.format.Feature;
import io.synod.api.format.LevelSettings;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.api.transport.NameClash;
import io.synod.reconfig.ChangeSettings;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.network.Addresses;
import io.synod.testkit.simulator.node.OtherFile;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
import java.util.Optional;

/** Starts processes beside a cluster that serves. It must go on, and say who calls. */
record Newcomers(Site site) {
  private static final long MEETING = 3 * EventSimulator.SECOND;

  void arrive(SeededRandom random) {
    if (site.addresses().comparesIds()) {
      useNameTwice(random);
    }
    if (!VariantTraits.of(site.run().variant()).hasMaster()) {
      growCopy(random);
    }
  }

  /** An empty node gets the file of a running member, which names another running member. */
  private void useNameTwice(SeededRandom random) {
    Configuration first = site.run().eras().of(Era.ZERO);
    List<SimulatedNode> founders = random.shuffled(site.console().replicas()).stream()
        .filter(node -> first.learners().contains(node.id())).toList();
    // Former members would let it in, and tell it nothing.
    if (founders.size() < 2 || !site.console().active().ids().containsAll(first.ids())) {
      return;
    }
    SimulatedNode member = founders.get(0);
    String mistake = "a second process runs as " + member.id();
    OtherCluster other = OtherCluster.twin(site, random);
    other.during(() -> {
      SimulatedNode newcomer = other.node(member.id());
      other.startBeside(member);
      site.time().pass(MEETING);
      site.console().requireService(3, "StrangerStopsNobody", mistake);
      site.time().require("StrangerSaysSo", mistake,
          () -> NameClash.OWN_NAME.isIn(newcomer.process().problem().orElse(""))
              && NameClash.PEERS_NAME.isIn(founders.get(1).process().warning().orElse("")),
          () -> "it or " + founders.get(1).id() + " does not say so");
      newcomer.crash();
    });
  }

  /** The copy of a single node has grown, and its new members call the original. */
  private void growCopy(SeededRandom random) {
    NodeId name = site.run().nodes().get(0).id();
    OtherCluster original = OtherCluster.ofOne(site, random, name);
    OtherCluster copy = OtherCluster.ofOne(site, random, name);
    original.during(() -> copy.during(() -> {
      original.found(3);
      forbidBootstrapWithoutId(original.node(name));
      site.time().pass(MEETING);
      copy.node(name).disk().restore(original.node(name).disk().copy());
      copy.found(1);
      copy.grow();
      copy.node(name).crash();
      copy.addresses().lead(Addresses.of(name), original.addresses(), name);
      site.time().pass(MEETING);
      original.console().requireService(3, "StrangerStopsNobody", "a copy calls a single node");
    }));
  }

  /** As the manual says: without a cluster id, it would take itself for an emptied founder. */
  private void forbidBootstrapWithoutId(SimulatedNode node) {
    Variant variant = site.run().variant().with(ChangeSettings.BOOTSTRAP, false);
    if (!Feature.CLUSTER_ID.isIn(variant.settings().get(LevelSettings.FIRST_LEVEL))) {
      node.crash();
      node.start(new OtherFile(
          site.options().processes().apply(variant), variant.settings(), Optional.empty(), false));
    }
  }
}
