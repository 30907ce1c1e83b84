package io.synod.testkit.simulator.run.operator;

import io.synod.api.model.InstanceId;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.List;

/**
 * Only the leader's state machine works, until the backlog of the others exceeds the memory for
 * their logs. Then the leader may fail for good. A replica whose state machine works again must
 * serve from its own journal, whatever the others do ({@code OwnJournalIsApplied}).
 */
record LongBacklog(Site site) {
  private static final long SECOND = EventSimulator.SECOND;
  private static final int COMMAND_BYTES = 4 << 10;
  /**
   * Together the commands exceed the least backlog that a state machine takes, and the log's
   * memory.
   */
  private static final int COMMANDS = 32;

  void run(SeededRandom random) {
    Console console = site.console();
    console.requireService(1, "ManualWorks", "the cluster has no fault");
    SimulatedNode leader = console.awaitLeader();
    List<SimulatedNode> slow =
        random.shuffled(console.replicas().stream().filter(node -> node != leader).toList());
    if (slow.isEmpty() || !leader.layers().stable()) {
      return; // without a journal, only a peer can have the backlog
    }
    site.run().faults().happened(FaultKind.LAGGING_MACHINE);
    long memory = 2048L << random.nextInt(4);
    slow.forEach(node -> {
      node.limitLogMemory(memory);
      node.speed().hang(Long.MAX_VALUE / 4);
    });
    boolean haveLog = write(leader, slow);
    SimulatedNode survivor = slow.get(0);
    if (haveLog && random.nextInt(3) == 0 && site.tolerates(survivor)) {
      restart(survivor, leader);
    }
    boolean fails =
        haveLog && random.nextInt(4) > 0 && site.tolerates(leader) && mayLead(survivor);
    if (fails) {
      site.run().faults().keepDown(leader);
    }
    (random.nextBoolean() ? slow : List.of(survivor)).forEach(node -> node.speed().heal());
    site.time().require("OwnJournalIsApplied", survivor.id() + " has the log in its journal, and"
        + " its state machine works again" + (fails ? "; " + leader.id() + " is gone" : ""),
        () -> console.applies(survivor, SECOND), console::problems);
    slow.forEach(node -> {
      node.limitLogMemory(Long.MAX_VALUE);
      node.speed().heal();
    });
    if (fails) {
      site.run().faults().release(leader);
    }
    console.awaitReady(console.replicas(), "all state machines are quick again");
  }

  /** Returns whether all {@code slow} replicas have the log in their journals. */
  private boolean write(SimulatedNode leader, List<SimulatedNode> slow) {
    Console console = site.console();
    console.applies(leader, SECOND);
    site.time().pass(2 * SECOND); // the replicas tell each other who lags
    for (int i = 0; i < COMMANDS; i++) {
      site.run().workload().submitter(leader.index()).submitLarge(COMMAND_BYTES);
      console.applies(leader, SECOND);
    }
    InstanceId written = leader.layers().broadcast().decided();
    site.time().require("SlowMachineCostsNothing", "only state machines hang",
        () -> slow.stream().allMatch(node -> hasLearned(node, written) || restores(node)),
        () -> "not all replicas have learned " + written + "; " + console.problems());
    return slow.stream().allMatch(node -> hasLearned(node, written));
  }

  private static boolean hasLearned(SimulatedNode node, InstanceId upTo) {
    return !node.layers().broadcast().decided().before(upTo);
  }

  /**
   * Whether {@code node} has missed decisions, and learns no more until its state machine has a
   * peer's snapshot.
   */
  private static boolean restores(SimulatedNode node) {
    return node.layers().snapshots().newest().filter(copy -> !hasLearned(node, copy.last()))
        .isPresent();
  }

  /** Restarts {@code node}, whose journal is now longer than the memory for its log. */
  private void restart(SimulatedNode node, SimulatedNode leader) {
    boolean voted = node.votes();
    InstanceId written = leader.layers().broadcast().decided();
    site.run().faults().keepDown(node);
    site.run().faults().release(node);
    site.time().require("OwnJournalIsApplied", node.id() + " restarts with a long journal",
        () -> node.up() && (node.votes() || !voted)
            && (hasLearned(node, written) || restores(node)),
        () -> "it has no vote, or lacks the log; " + site.console().problems());
  }

  private boolean mayLead(SimulatedNode node) {
    Variant variant = site.run().variant();
    return variant.election().fixedLeader(variant.settings()).isEmpty()
        && site.console().active().mayLead(node.id());
  }
}
