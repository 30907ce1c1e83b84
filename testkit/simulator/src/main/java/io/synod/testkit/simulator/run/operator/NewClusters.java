package io.synod.testkit.simulator.run.operator;

import io.synod.api.model.Era;
import io.synod.api.model.NodeId;
import io.synod.testkit.oracle.ReplicaState;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.node.Backups;
import io.synod.testkit.simulator.node.Failures;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.run.RunParts;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Makes a new cluster from a backup, a survivor or a filled state machine, as the manual says. */
record NewClusters(Site site) {
  /** Fills the store of the first member. */
  interface Founding {
    void fill(Backups first) throws IOException;
  }

  void restore(SeededRandom random) {
    site.run().faults().happened(FaultKind.RESTORED_BACKUP);
    SimulatedNode source = random.shuffled(site.console().replicas()).get(0);
    ReplicaState before = source.replica();
    Backups.Backup backup = backUp(source);
    run(random, before, first -> first.restore(site.run().variant(), backup));
  }

  /** The survivor stops among commands, so it may have votes whose fate it does not know. */
  void force(SeededRandom random) {
    RunParts run = site.run();
    run.faults().happened(FaultKind.FORCED_CLUSTER);
    SimulatedNode survivor = random.shuffled(site.console().replicas()).get(0);
    ReplicaState before = survivor.replica();
    site.time().pass(EventSimulator.SECOND); // until what it knows as decided is on its disk
    site.console().replicas().forEach(node -> run.workload().submitter(node.index()).submitNow(3));
    site.time().pass(random.exponential(3 * EventSimulator.MILLI));
    run.nodes().forEach(run.faults()::keepDown);
    run(random, before, first -> {
      first.node().skip(List.of(survivor.skipped()));
      first.force(run.variant(), survivor.disk(), run.eras().of(Era.ZERO));
    });
  }

  /** A member that began without the data would have another digest after its first command. */
  void importState(SeededRandom random) {
    site.run().faults().happened(FaultKind.IMPORTED_STATE);
    NodeId name = random.shuffled(site.console().replicas()).get(0).id();
    OtherCluster other = OtherCluster.ofOne(site, random, name);
    other.addresses().cluster("imported");
    List<byte[]> old = Stream.generate(other::nextCommand).limit(1 + random.nextInt(50)).toList();
    other.during(() -> {
      fill(other.node(name), first -> first.importState(site.run().variant(), old));
      other.node(name).start();
      other.console().awaitReady(List.of(other.node(name)), "a node has imported its state");
      other.grow();
      other.console().requireReadyOnesServe();
      other.console().replicas().stream().map(SimulatedNode::replica)
          .filter(replica -> replica.count() < old.size()).findFirst().ifPresent(replica -> {
            throw site.time().violated(
                "RestoredWhole", old.size() + " commands were imported", "there is " + replica);
          });
    });
  }

  Backups.Backup backUp(SimulatedNode source) {
    List<Backups.Backup> made = new ArrayList<>();
    site.time().require("ManualWorks", "the operator asks " + source.id() + " for a backup", () -> {
      source.event(() -> source.backups().make(made::add));
      return site.time().await(EventSimulator.SECOND, () -> !made.isEmpty());
    }, () -> "there is none");
    return made.get(0);
  }

  void fill(SimulatedNode first, Founding founding) {
    try {
      founding.fill(first.backups());
    } catch (IOException | RuntimeException e) {
      Failures.report(site.run().simulator(), site.run().reporter(), "a restore", e);
      throw new RunEnded();
    }
  }

  private void run(SeededRandom random, ReplicaState before, Founding founding) {
    NodeId name = before.run().node();
    OtherCluster other = OtherCluster.ofOne(site, random, name);
    other.addresses().cluster("restored");
    SimulatedNode first = other.node(name);
    other.during(() -> {
      fill(first, founding);
      first.start();
      other.console().awaitReady(List.of(first), "the first node of a restored cluster runs");
      ReplicaState now = first.replica();
      if (now.count() < before.count()
          || now.count() == before.count() && now.digest() != before.digest()) {
        throw site.time().violated(
            "RestoredWhole", "the data was taken from " + before, "the new cluster has " + now);
      }
      other.grow();
      other.console().requireReadyOnesServe();
    });
  }
}
