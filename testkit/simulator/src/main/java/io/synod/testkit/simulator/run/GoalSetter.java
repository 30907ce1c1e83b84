package io.synod.testkit.simulator.run;

import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Role;
import io.synod.reconfig.goal.Roster;
import io.synod.reconfig.rules.Suspension;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An operator who sets goals for the members, also during faults. Afterwards the eras must stop
 * changing, and the last goal must be reached unless the quorums or a fixed leader prevent it.
 */
final class GoalSetter {
  private static final long PACE = 4 * EventSimulator.SECOND;

  /** Longer than a leader distrusts a candidate that has failed. */
  private static final long REST = 8 * EventSimulator.SECOND;
  private static final Set<String> FOR_ANY_MEMBERS = Set.of("majority", "cheap", "all");

  private final Subject.Setup setup;
  private final RunParts run;
  private final EventSimulator simulator;
  private final SeededRandom random;
  private boolean stopped;
  private long changedAt;
  private long askedAt;

  /** The goal that a node has last confirmed. */
  private Optional<MemberGoal> confirmed = Optional.empty();

  GoalSetter(Subject.Setup setup, RunParts run) {
    this.setup = setup;
    this.run = run;
    this.simulator = setup.simulator();
    this.random = simulator.stream("goals");
  }

  void start() {
    run.eras().onDecided(this::decided);
    simulator.after(random.nextLong(EventSimulator.SECOND), this::act);
  }

  void stop() {
    stopped = true;
  }

  private void act() {
    if (!stopped) {
      want(drawn());
      simulator.after(random.exponential(confirmed.isEmpty() ? PACE / 4 : PACE), this::act);
    }
  }

  private void want(MemberGoal goal) {
    askedAt = simulator.now();
    List<SimulatedNode> members = run.reconfigurer().members();
    SimulatedNode node = members.get(random.nextInt(members.size()));
    node.event(() -> node.core().members().goal()
        .want(goal, () -> confirmed = Optional.of(goal), refusal -> {}));
  }

  /** Other quorums keep their size, because the faults rely on what they tolerate. */
  private MemberGoal drawn() {
    Configuration first = run.eras().of(Era.ZERO);
    int acceptors = FOR_ANY_MEMBERS.contains(first.quorum()) && first.auxiliaries().isEmpty()
        ? 3 + random.nextInt(3) : mains(first);
    List<Seat> pool = random.shuffled(run.nodes()).stream().map(SimulatedNode::id)
        .map(id -> Seat.parse(id + "@" + id + ":1")).toList();
    List<Seat> mains = pool.stream().filter(seat -> !first.isAuxiliary(seat.id())).toList();
    List<Seat> seats = new ArrayList<>(
        mains.subList(0, acceptors + random.nextInt(mains.size() - acceptors + 1)));
    if (mains.size() < pool.size() && random.nextBoolean()) {
      pool.stream().filter(seat -> !seats.contains(seat)).toList()
          .forEach(seat -> seats.add(seat.as(Role.AUXILIARY)));
    }
    return new MemberGoal(seats, acceptors, Duration.ofMillis(1000 + random.nextInt(1000)));
  }

  private static int mains(Configuration configuration) {
    return new Roster(MemberGoal.NONE, configuration).members(Role.ACCEPTOR).size();
  }

  private void decided(Era era) {
    changedAt = simulator.now();
    Configuration before = Suspension.lifted(run.eras().of(new Era(era.number() - 1)));
    Configuration after = Suspension.lifted(run.eras().of(era));
    if (!run.eras().goal().isNone() && !before.sameMembers(after)) {
      setup.findings().used("goals");
      if (mains(after) >= mains(before) && smallestLoss(after) < smallestLoss(before)) {
        setup.findings().violated("GoalKeepsTolerance", "no goal has asked for fewer acceptors",
            "era " + era + " tolerates less: from " + before + " to " + after);
      }
    }
  }

  private int smallestLoss(Configuration configuration) {
    return VariantTraits.of(run.variant()).tolerance(configuration).smallestLoss().size();
  }

  /** Ends the goal afterwards, because later phases change the members by hand. */
  void awaitRest() {
    changedAt = simulator.now();
    ProgramRun.awaitEnd(() -> simulator.now() - changedAt >= REST ? unreached()
        : Optional.of("the eras keep changing, now to " + run.eras().activeEra()), setup);
    ProgramRun.awaitEnd(this::end, setup);
  }

  private Optional<String> unreached() {
    Configuration active = run.eras().active();
    MemberGoal goal = run.eras().goal();
    boolean free = !goal.isNone() && FOR_ANY_MEMBERS.contains(active.quorum())
        && run.variant().election().fixedLeader(run.variant().settings()).isEmpty()
        // A learner may have taken the place of an auxiliary, and then be missing.
        && goal.candidates().stream()
            .noneMatch(seat -> seat.role().learns() && active.isAuxiliary(seat.id()));
    return !free ? Optional.empty() : new Roster(goal, active).gaps(id -> false).stream()
        .findFirst().map(gap -> gap + ": " + goal + " in " + active + "; the leader says: "
            + run.nodes().stream().filter(SimulatedNode::leading)
                .flatMap(node -> node.process().warning().stream()).toList());
  }

  private Optional<String> end() {
    if (confirmed.filter(MemberGoal::isNone).isPresent()) {
      return Optional.empty();
    } else if (simulator.now() - askedAt >= EventSimulator.SECOND) {
      want(MemberGoal.NONE);
    }
    return Optional.of("no node has ended the goal");
  }
}
