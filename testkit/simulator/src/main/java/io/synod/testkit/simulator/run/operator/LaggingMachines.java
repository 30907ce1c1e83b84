package io.synod.testkit.simulator.run.operator;

import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.replication.Outcome;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes state machines hang or lag in a cluster without other faults. No machine may hold up the
 * others ({@code SlowMachineCostsNothing}), the leadership must avoid it
 * ({@code LaggingLeaderLeaves}), its node must say so and answer its callers
 * ({@code SlowMachineIsReported}), and overload must end in rejections ({@code OverloadIsRefused}).
 */
record LaggingMachines(Site site) {
  private static final long SECOND = EventSimulator.SECOND;
  /** A node notices a lag, and hands over, within this time. */
  private static final long NOTICED = 8 * SECOND;
  /** Some elections give the leadership back to a member that an earlier phase has cut off. */
  private static final long SETTLING = 3 * SECOND;
  /** From these a node learns what a command costs. Without them, replicas drift seconds apart. */
  private static final int FIRST_COMMANDS = 8;

  void run(SeededRandom random) {
    site.run().faults().happened(FaultKind.LAGGING_MACHINE);
    Console console = site.console();
    console.requireService(3, "ManualWorks", "the cluster has no fault");
    site.run().network().calm(); // a heartbeat that an earlier fault has delayed deposes a leader
    site.time().pass(SETTLING);
    SimulatedNode leader = console.awaitLeader();
    List<SimulatedNode> replicas = random.shuffled(console.replicas());
    switch (random.nextInt(3)) {
      case 0 -> overload(random, leader);
      case 1 -> hang(random, leader, leader);
      default -> hang(random, replicas.get(0), leader);
    }
    replicas.forEach(node -> node.speed().heal());
    console.awaitReady(console.replicas(), "all state machines are quick again");
  }

  private void hang(SeededRandom random, SimulatedNode node, SimulatedNode leader) {
    Console console = site.console();
    List<SimulatedNode> others =
        console.replicas().stream().filter(other -> other != node).toList();
    Era era = leader.eras().latestDecided();
    String fact = "the state machine of " + node.id() + " hangs";
    node.speed().hang(Long.MAX_VALUE / 4);
    List<Outcome> outcomes = new ArrayList<>();
    site.run().workload().submitter(node.index()).submitBeyondWindow(1, outcomes::add);
    for (long left = NOTICED + (SECOND << random.nextInt(8)); left > 0; left -= SECOND) {
      requireWrite(others, fact);
      site.time().pass(SECOND);
    }
    if (node.process().problem().filter(text -> text.contains("state machine")).isEmpty()) {
      throw site.time().violated("SlowMachineIsReported", fact, console.problems());
    } else if (node != leader && !leader.leading() || !leader.eras().latestDecided().equals(era)) {
      throw site.time().violated(
          "SlowMachineCostsNothing", fact, "the leader or the members have changed");
    } else if (node.leading() && canBeReplaced(node)) {
      throw site.time().violated("LaggingLeaderLeaves", fact, "it still leads");
    }
    site.time().require("SlowMachineIsReported", fact, () -> !outcomes.isEmpty(),
        () -> "its caller has no outcome");
  }

  /** A leader that cannot hand over takes commands only while its memory lasts. */
  private void requireWrite(List<SimulatedNode> others, String fact) {
    boolean goesOn = others.stream().anyMatch(SimulatedNode::leading)
        || site.console().replicas().stream().allMatch(this::canBeReplaced);
    if (goesOn && !others.isEmpty() && !site.time().await(NOTICED,
        () -> site.console().applies(others.get(0), SECOND))) {
      throw site.time().violated("SlowMachineCostsNothing", fact,
          "no command of " + others.get(0).id() + " is applied; " + site.console().problems());
    }
  }

  private boolean canBeReplaced(SimulatedNode node) {
    Variant variant = site.run().variant();
    Configuration active = site.console().active();
    return variant.election().fixedLeader(variant.settings()).isEmpty()
        && active.ids().stream().anyMatch(id -> !id.equals(node.id()) && active.mayLead(id));
  }

  /** One node gets more commands at once than the machines can apply within the time-out. */
  private void overload(SeededRandom random, SimulatedNode leader) {
    Console console = site.console();
    long timeout = site.run().variant().settings().nanos(ReplicationSettings.REQUEST_TIMEOUT);
    long each = Math.min(timeout / 100, 100 * EventSimulator.MILLI);
    SimulatedNode node = random.shuffled(console.replicas()).get(0);
    console.replicas().forEach(replica -> replica.speed().commandsTake(each));
    for (int i = 0; i < FIRST_COMMANDS; i++) {
      console.applies(node, timeout);
    }
    List<Outcome> outcomes = new ArrayList<>();
    int count = Math.toIntExact(2 * timeout / each);
    site.run().workload().submitter(node.index()).submitBeyondWindow(count, outcomes::add);
    String fact = node.id() + " gets " + count + " commands of " + each / 1_000 + " µs each";
    site.time().require("OverloadIsRefused", fact, () -> outcomes.size() == count,
        () -> "only " + outcomes.size() + " have an outcome");
    long applied = outcomes.stream().filter(outcome -> !(outcome instanceof Outcome.Rejected no)
        || no.reason() == Outcome.Rejected.Reason.STATE_MACHINE).count();
    Optional<Outcome> unclear = outcomes.stream().filter(outcome ->
        outcome instanceof Outcome.Indeterminate || outcome instanceof Outcome.Rejected no
            && no.reason() == Outcome.Rejected.Reason.UNAVAILABLE).findFirst();
    if (unclear.isPresent()) {
      throw site.time().violated("OverloadIsRefused", fact, "one ends as " + unclear.get());
    } else if (!leader.leading()) {
      throw site.time().violated("SlowMachineCostsNothing", fact, "the leader has changed");
    } else if (4 * applied < Math.min(count / 2,
        site.run().variant().settings().get(ReplicationSettings.MAX_WAITING))) {
      throw site.time().violated("OverloadIsRefused", fact, "only " + applied + " are applied");
    }
  }
}
