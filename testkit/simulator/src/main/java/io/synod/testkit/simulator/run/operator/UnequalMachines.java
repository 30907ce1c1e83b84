package io.synod.testkit.simulator.run.operator;

import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;
import java.util.Optional;

/**
 * Slows down the state machine of whichever node leads, or of all replicas but one. The work of a
 * new leader must end ({@code LeadersWorkEnds}), and neither {@code may-stop} nor a change of
 * members may take away the last replica that can serve ({@code LastReplicaIsKept}).
 */
record UnequalMachines(Site site) {
  private static final long SECOND = EventSimulator.SECOND;
  private static final long LOOK = 100 * EventSimulator.MILLI;
  /** A node notices a lag, and hands over, within this time. */
  private static final long NOTICED = 8 * SECOND;
  /** Twice as many terms as the longest work needs. */
  private static final int MOST_TERMS = 10;

  void run(SeededRandom random) {
    site.run().faults().happened(FaultKind.LAGGING_MACHINE);
    Console console = site.console();
    console.requireService(3, "ManualWorks", "the cluster has no fault");
    List<SimulatedNode> replicas = console.replicas();
    if (random.nextBoolean()) {
      giveLeadersWork(random);
    } else {
      leaveOneReplica(random);
    }
    replicas.forEach(node -> node.speed().heal());
    console.awaitReady(console.replicas().stream().filter(SimulatedNode::up).toList(),
        "all state machines are quick again");
  }

  /** Each leader waits, and then keeps its state machine busy for as long as it leads. */
  private void giveLeadersWork(SeededRandom random) {
    long delay = random.nextBoolean() ? 0 : random.nextLong(20 * SECOND);
    long work = 3 * SECOND + random.nextLong(20 * SECOND);
    String fact = "each leader keeps its state machine busy for " + work / SECOND + " s, "
        + delay / SECOND + " s after its election";
    for (int term = 0; term < MOST_TERMS; term++) {
      site.time().require("LeadersWorkEnds", fact, () -> leader().isPresent(), () -> "none leads");
      SimulatedNode leader = leader().orElseThrow();
      if (leadsFor(leader, delay) && finishes(leader, work)) {
        return;
      }
    }
    throw site.time().violated(
        "LeadersWorkEnds", fact, MOST_TERMS + " leaders have handed over before the end");
  }

  private Optional<SimulatedNode> leader() {
    return site.console().replicas().stream().filter(SimulatedNode::leading).findFirst();
  }

  private boolean finishes(SimulatedNode leader, long work) {
    leader.speed().hang(work);
    site.console().applies(leader, LOOK);
    boolean stays = leadsFor(leader, work);
    site.time().pass(LOOK); // the call that it has begun still ends
    leader.speed().heal();
    return stays;
  }

  private boolean leadsFor(SimulatedNode leader, long nanos) {
    for (long left = nanos; left > 0 && leader.leading(); left -= LOOK) {
      site.time().pass(LOOK);
    }
    return leader.leading();
  }

  private void leaveOneReplica(SeededRandom random) {
    Console console = site.console();
    List<SimulatedNode> leaders = random.shuffled(console.replicas()).stream()
        .filter(node -> console.active().mayLead(node.id())).toList();
    SimulatedNode last = leaders.get(0);
    if (leaders.size() < 2) {
      return;
    }
    String fact = "the state machines of all replicas but " + last.id() + " hang";
    console.replicas().stream().filter(node -> node != last)
        .forEach(node -> node.speed().hang(Long.MAX_VALUE / 4));
    site.time().require("SlowMachineCostsNothing", fact, () -> console.applies(last, SECOND),
        console::problems);
    boolean isNoticed = random.nextBoolean();
    if (isNoticed) {
      site.time().pass(NOTICED);
      requireWarning(last, fact);
    }
    if (!isNoticed || random.nextBoolean()) {
      if (new Handovers(site).whyNeeded(last, last, fact).isEmpty()) {
        throw site.time().violated("LastReplicaIsKept", fact, "may-stop agrees to stop it");
      }
    } else if (console.change(last, new Change.Remove(last.id()), NOTICED)
        instanceof ChangeOutcome.Active) {
      throw site.time().violated("LastReplicaIsKept", fact, "a change has removed it");
    }
  }

  private void requireWarning(SimulatedNode last, String fact) {
    if (!Console.isReady(last)) {
      return;
    }
    if (last.process().warning().filter(text -> text.contains("state machine")).isEmpty()) {
      throw site.time().violated("SlowMachineIsReported", fact, "it has no warning of that");
    } else if (last.process().membershipStatus().tolerance().orElseThrow().tolerates() > 0) {
      throw site.time().violated("ToleratesWhatItSays", fact, "it says that any member may fail");
    }
  }
}
