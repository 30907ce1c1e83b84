package io.synod.testkit.simulator.run.operator;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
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
