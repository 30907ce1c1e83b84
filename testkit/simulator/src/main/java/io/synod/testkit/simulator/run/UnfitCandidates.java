package io.synod.testkit.simulator.run;

import io.synod.api.format.Feature;
import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.Seat;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.reconfig.goal.Roster;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.oracle.Exemption;
import io.synod.testkit.simulator.node.Findings;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Gives a goal with spares one kind of trouble, which lasts. No vote may go to an unfit machine,
 * and none may stay with one.
 */
final class UnfitCandidates {
  /** Longer than one outage of the crash loop. */
  private static final Duration REPLACE_AFTER = Duration.ofSeconds(5);
  private static final long DOWN = 3 * EventSimulator.SECOND;
  private static final long UP = 700 * EventSimulator.MILLI;
  private static final int CRASHES = 6;
  /** A goal has acted within this time. */
  private static final long ACTS = 3 * REPLACE_AFTER.toNanos();

  private final RunParts run;
  private final GoalSetter goals;
  private final Findings findings;
  private final SeededRandom random;
  private final ServiceCheck service;

  UnfitCandidates(RunParts run, GoalSetter goals, Findings findings) {
    this.run = run;
    this.goals = goals;
    this.findings = findings;
    this.random = run.simulator().stream("unfit candidates");
    this.service = new ServiceCheck(run);
  }

  void run() {
    if (!goals.isFree() || !run.faults().budget().stable()
        || !run.nodes().stream().allMatch(run.faults()::hasSoundStore)) {
      return;
    }
    want(goals.largeMachines());
    goals.awaitRest();
    List<SimulatedNode> spares = withRole(Role.LEARNER);
    if (spares.isEmpty() || !run.simulator().violations().isEmpty()) {
      return;
    }
    if (!withRole(Role.AUXILIARY).isEmpty() && random.nextBoolean()) {
      rebootAuxiliary();
    } else {
      switch (random.nextInt(3)) {
        case 0 -> fillSpare(spares.get(0));
        case 1 -> crashAgainAndAgain();
        default -> moveToOtherState(spares);
      }
    }
    run.heal();
    goals.awaitRest();
  }

  private void want(List<Seat> candidates) {
    goals.set(new MemberGoal(candidates, GoalSetter.mains(run.eras().active()), REPLACE_AFTER));
  }

  /** In the order of the goal. */
  private List<SimulatedNode> withRole(Role role) {
    List<NodeId> ids = new Roster(MemberGoal.NONE, run.eras().active()).members(role);
    return run.nodes().stream().filter(node -> ids.contains(node.id())).toList();
  }

  private Optional<SimulatedNode> dispensable(Role role) {
    return random.shuffled(withRole(role)).stream()
        .filter(node -> run.tolerates(Set.of(node.id()))).findFirst();
  }

  /** Afterwards the goal must be reached again, with all its spares. */
  private void rebootAuxiliary() {
    dispensable(Role.AUXILIARY).ifPresent(node -> {
      run.faults().keepDown(node);
      service.runUntil(ACTS, () -> !withRole(Role.AUXILIARY).contains(node));
    });
  }

  /** Without load, so that the spare does not fall behind. */
  private void fillSpare(SimulatedNode spare) {
    dispensable(Role.ACCEPTOR).ifPresent(node -> {
      spare.disk().fillToReserve();
      run.faults().keepDown(node);
      run.simulator().runUntil(run.simulator().now() + ACTS);
      if (withRole(Role.ACCEPTOR).contains(spare)) {
        findings.violated("GoalChoosesFit", "the disk of the spare " + spare.id() + " is full",
            "it has got the vote of " + node.id());
      }
    });
  }

  private void crashAgainAndAgain() {
    dispensable(Role.ACCEPTOR).ifPresent(node -> {
      for (int i = 0; i < CRASHES && withRole(Role.ACCEPTOR).contains(node); i++) {
        run.faults().keepDown(node);
        service.runFor(DOWN);
        run.faults().release(node);
        service.runFor(UP);
      }
      if (withRole(Role.ACCEPTOR).contains(node) && !awaitsSpareOfItsSite(node)) {
        findings.violated("GoalReplacesUnfit", node.id() + " has crashed " + CRASHES + " times,"
            + " each within a second of its start", "it is still an acceptor beside spares");
      }
    });
  }

  /** A goal takes no spare that would make the loss of a site fatal. Its leader must say so. */
  private boolean awaitsSpareOfItsSite(SimulatedNode node) {
    return withRole(Role.LEARNER).stream().noneMatch(spare -> siteOf(spare).equals(siteOf(node)))
        && run.nodes().stream().filter(SimulatedNode::leading)
            .flatMap(leader -> leader.process().warning().stream())
            .anyMatch(warning -> warning.contains("does not stand for " + node.id()));
  }

  private Optional<String> siteOf(SimulatedNode node) {
    return run.eras().active().member(node.id()).flatMap(Member::site);
  }

  /** Only their hashes differ, so that the oracles of the clients keep their meaning. */
  private void moveToOtherState(List<SimulatedNode> spares) {
    SimulatedNode asked = withRole(Role.ACCEPTOR).get(0);
    if (spares.size() < withRole(Role.ACCEPTOR).size() || !asked.up()
        || !Feature.STATE_COMPARISON.isIn(asked.core().replication().level())
        || run.variant().settings().nanos(ReplicationSettings.VERIFY_EVERY) == 0) {
      return;
    }
    findings.expect("NoDivergenceReported", Exemption.PLANTED_DIFFERENCE);
    spares.forEach(node -> node.showOtherState(true));
    want(goals.largeMachines().stream()
        .filter(seat -> spares.stream().anyMatch(node -> node.id().equals(seat.id()))).toList());
    run.rest().require(run, "the candidates of the goal have another state");
    withRole(Role.ACCEPTOR).stream().filter(spares::contains).findFirst().ifPresent(node ->
        findings.violated("GoalKeepsState", node.id() + " has another state than the acceptors",
            "it has got a vote"));
    spares.forEach(node -> node.showOtherState(false));
    asked.event(() -> asked.core().replication().verifier().verify(equal -> {}, failure -> {}));
  }
}
