package io.synod.testkit.simulator.run;

import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.Seat;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Role;
import io.synod.reconfig.goal.Roster;
import io.synod.reconfig.rules.Suspension;
import io.synod.testkit.simulator.SimulatedSites;
import io.synod.testkit.simulator.VariantTraits;
import io.synod.testkit.simulator.node.SimulatedNode;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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

  /** Returns when a node has confirmed that goal, or the run has failed. */
  void set(MemberGoal goal) {
    confirmed = Optional.empty();
    ProgramRun.awaitEnd(() -> {
      if (confirmed.equals(Optional.of(goal))) {
        return Optional.empty();
      } else if (simulator.now() - askedAt >= EventSimulator.SECOND) {
        want(goal);
      }
      return Optional.of("no node has confirmed the goal " + goal);
    }, setup);
  }

  void end() {
    set(MemberGoal.NONE);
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
    List<Seat> mains = random.shuffled(largeMachines());
    List<Seat> seats = new ArrayList<>(
        mains.subList(0, acceptors + random.nextInt(mains.size() - acceptors + 1)));
    if (mains.size() < run.nodes().size() && random.nextBoolean()) {
      random.shuffled(run.nodes()).stream().map(this::seat)
          .filter(seat -> !mains.contains(seat))
          .limit(first.auxiliaries().size() + random.nextInt(2))
          .forEach(seat -> seats.add(seat.as(Role.AUXILIARY)));
    }
    return new MemberGoal(seats, acceptors, Duration.ofMillis(1000 + random.nextInt(1000)));
  }

  /** Those that can keep the log. Beside auxiliaries, one more machine is too small for that. */
  List<Seat> largeMachines() {
    Configuration first = run.eras().of(Era.ZERO);
    List<Seat> seats = run.nodes().stream().map(this::seat)
        .filter(seat -> !first.isAuxiliary(seat.id())).toList();
    boolean hasSmall = seats.size() < run.nodes().size() && seats.size() > mains(first) + 1;
    return hasSmall ? seats.subList(0, seats.size() - 1) : seats;
  }

  private Seat seat(SimulatedNode node) {
    return SimulatedSites.of(run.variant()).place(Seat.parse(node.id() + "@" + node.id() + ":1"));
  }

  /** Whether any candidate can take the place of any acceptor. */
  boolean isFree() {
    return FOR_ANY_MEMBERS.contains(run.eras().active().quorum())
        && run.variant().election().fixedLeader(run.variant().settings()).isEmpty();
  }

  static int mains(Configuration configuration) {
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

  void awaitRest() {
    changedAt = simulator.now();
    ProgramRun.awaitEnd(() -> simulator.now() - changedAt >= REST ? unreached()
        : Optional.of("the eras keep changing, now to " + run.eras().activeEra()), setup);
  }

  private Optional<String> unreached() {
    Configuration active = run.eras().active();
    MemberGoal goal = run.eras().goal();
    if (goal.isNone() || !isFree()) {
      return Optional.empty();
    }
    Stream<String> standIns = goal.candidates().stream()
        .filter(seat -> seat.role().learns() && active.isAuxiliary(seat.id()))
        .map(seat -> "the spare " + seat.id() + " is still an auxiliary");
    return Stream.concat(new Roster(goal, active).gaps(id -> Optional.empty()).stream(), standIns)
        .findFirst().map(gap -> gap + ": " + goal + " in " + active + "; the leader says: "
            + run.nodes().stream().filter(SimulatedNode::leading)
                .flatMap(node -> node.process().warning().stream()).toList());
  }
}
