package io.synod.testkit.simulator.run.operator;

import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Closes a member in order, or moves the leadership, while another member may be unfit. */
record Handovers(Site site) {
  /** As long as {@code Node.close} waits for a successor. */
  private static final long CLOSING = EventSimulator.SECOND;
  /** Long enough for the members to hear of each other's disks, eras and candidacies. */
  private static final long NOTICED = EventSimulator.SECOND;

  /** Takes the answer of {@code may-stop} at its word. */
  void closeOne(SeededRandom random) {
    Console console = site.console();
    site.run().faults().happened(FaultKind.CLOSED_MEMBER);
    SimulatedNode node = random.nextBoolean() ? console.awaitLeader()
        : random.shuffled(console.members()).get(0);
    Optional<SimulatedNode> unfit = random.shuffled(console.members()).stream()
        .filter(other -> other != node && site.tolerates(other)).findFirst()
        .filter(any -> random.nextBoolean());
    unfit.ifPresent(random.nextBoolean() ? site.run().faults()::keepDown : this::fill);
    List<SimulatedNode> running = console.replicas().stream().filter(SimulatedNode::up).toList();
    SimulatedNode asked = random.shuffled(running).get(0);
    String step = "the operator asks " + asked.id() + " whether " + node.id() + " may stop"
        + unfit.map(other -> ", while " + other.id() + " is unfit").orElse("");
    if (unfit.isEmpty() && site.tolerates(node)) {
      site.time().require("ManualWorks", step, () -> whyNeeded(asked, node, step).isEmpty(),
          () -> "it says: " + whyNeeded(asked, node, step));
    } else if (whyNeeded(asked, node, step).isPresent()) {
      return;
    }
    node.event(() -> node.core().leadership().leave());
    site.time().await(CLOSING, () -> !node.up() || !node.core().leadership().awaitsSuccessor());
    site.run().faults().keepDown(node);
    console.requireService(site.manyCommands(), "ToleratesWhatItSays", step + ", and it agrees");
  }

  private void fill(SimulatedNode node) {
    node.disk().fillToReserve();
    site.time().pass(NOTICED);
  }

  Optional<String> whyNeeded(SimulatedNode asked, SimulatedNode node, String step) {
    List<Optional<String>> answer = new ArrayList<>();
    asked.event(() -> asked.core().whyNeeded(node.id(), answer::add));
    site.time().require("ManualWorks", step, () -> !answer.isEmpty(), () -> "there is no answer");
    return answer.get(0);
  }

  /** A leader with a full disk must pass the leadership on, once, if the others can go on. */
  void transfer(SeededRandom random) {
    // A transfer is one attempt. It may fail while the members still learn of the last change.
    site.time().pass(NOTICED);
    Console console = site.console();
    List<SimulatedNode> leaders = random.shuffled(console.members()).stream()
        .filter(node -> console.active().mayLead(node.id())).toList();
    SimulatedNode target = leaders.get(0);
    SimulatedNode asked = random.shuffled(leaders).get(0);
    site.run().faults().happened(FaultKind.TRANSFERRED_LEADERSHIP);
    String step = "the operator asks " + asked.id() + " to make " + target.id() + " the leader";
    asked.event(() -> asked.core().leadership().request(target.id()));
    if (site.run().variant().election().fixedLeader(site.run().variant().settings()).isEmpty()) {
      site.time().require("ManualWorks", step, target::leading, console::problems);
    }
    if (random.nextBoolean() && site.run().faults().budget().stable() && site.tolerates(target)) {
      fill(target);
      step += ", whose disk then fills up";
      site.run().rest().require(site.run(), step);
    }
    console.requireService(3, "ManualWorks", step);
  }
}
