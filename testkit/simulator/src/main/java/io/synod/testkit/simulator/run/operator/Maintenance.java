package io.synod.testkit.simulator.run.operator;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Goes through the members, and takes the next one as soon as the last one says it is ready. */
record Maintenance(Site site) {
  void restartAll(SeededRandom random) {
    inTurn(FaultKind.ROLLING_RESTART, random, node -> {
      site.run().faults().release(node);
      site.console().awaitReady(List.of(node), node.id() + " was restarted");
    });
  }

  /** In the end no disk of the beginning is left, so data is lost if one was ready too early. */
  void replaceAllDisks(SeededRandom random) {
    inTurn(FaultKind.REPLACED_DISKS, random, site::replaceDisk);
  }

  /** It must succeed if the cluster could do without that replica, and nothing crashes. */
  void rebuildOne(SeededRandom random) {
    Console console = site.console();
    List<SimulatedNode> replicas = random.shuffled(console.replicas());
    if (replicas.size() < 2) {
      return;
    }
    site.run().faults().happened(FaultKind.REBUILT_REPLICA);
    SimulatedNode node = replicas.get(0);
    String step = "the operator rebuilds " + node.id() + " from " + replicas.get(1).id();
    boolean mustSucceed =
        site.tolerates(node) && site.run().faults().hasSoundStore(replicas.get(1));
    List<Optional<String>> failure = new ArrayList<>();
    node.event(() -> node.core().rebuild().from(replicas.get(1).id(),
        last -> failure.add(Optional.empty()), why -> failure.add(Optional.of(why.getMessage()))));
    site.time().pass(random.nextInt(600) * EventSimulator.MILLI);
    console.requireService(random.nextInt(2) * random.nextInt(40), "ManualWorks", step);
    SimulatedNode victim = replicas.get(random.nextInt(2));
    if (random.nextInt(3) == 0 && site.tolerates(victim)) {
      site.run().faults().keepDown(victim);
      site.run().faults().release(victim);
    } else {
      site.time().require("ManualWorks", step, () -> !failure.isEmpty(), console::problems);
      if (mustSucceed && failure.get(0).isPresent()) {
        throw site.time().violated("ManualWorks", step, failure.get(0).get());
      }
    }
    console.awaitReady(replicas, step);
    console.requireReadyOnesServe();
  }

  private void inTurn(FaultKind kind, SeededRandom random, Consumer<SimulatedNode> bringBack) {
    Console console = site.console();
    for (SimulatedNode node
        : random.shuffled(console.members()).stream().filter(site::tolerates).toList()) {
      site.run().faults().happened(kind);
      site.run().faults().keepDown(node);
      // Some are back before anybody has noticed.
      console.requireService(random.nextInt(3) * random.nextInt(40), "ToleratesWhatItSays",
          "all members were ready when the operator stopped " + node.id());
      bringBack.accept(node);
    }
    console.requireReadyOnesServe();
  }
}
