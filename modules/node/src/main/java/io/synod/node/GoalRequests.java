package io.synod.node;

import io.synod.api.membership.MemberGoal;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.node.status.MemberView;
import io.synod.peers.fitness.Fitness;
import io.synod.peers.fitness.Unfit;
import io.synod.reconfig.automatic.AutomaticReconfigurer;
import io.synod.reconfig.goal.Roster;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.SiteTolerance;
import io.synod.reconfig.rules.Suspension;
import io.synod.replication.apply.GoalUpdate;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Sets and shows the goal for the members at one node. Loop thread only. */
public final class GoalRequests {
  private final NodeId self;
  private final ConfigurationSource configurations;
  private final GoalUpdate log;
  private final MemberView members;
  private final ConfigurationRules rules;
  private final AutomaticReconfigurer automatic;

  GoalRequests(ProtocolStack layers, GoalUpdate log, MemberView members, ConfigurationRules rules,
      AutomaticReconfigurer automatic) {
    this.self = layers.context().self();
    this.configurations = layers.configurations();
    this.log = log;
    this.members = members;
    this.rules = rules;
    this.automatic = automatic;
  }

  /** As {@code Membership.want}. */
  public void want(MemberGoal goal, Runnable then, Consumer<RuntimeException> failed) {
    Optional<String> error = goal.validationError().or(() -> forgottenSite(goal));
    if (error.isPresent()) {
      failed.accept(new IllegalArgumentException(error.get()));
    } else if (!keepsReplica()) {
      failed.accept(new IllegalStateException(elsewhere()));
    } else {
      log.set(goal, then, why -> failed.accept(new IllegalStateException(why)));
    }
  }

  /** Such a candidate could never get a vote. A member keeps its site, whatever the goal says. */
  private Optional<String> forgottenSite(MemberGoal goal) {
    Configuration active = members.active();
    return !SiteTolerance.hasSites(active) ? Optional.empty() : goal.candidates().stream()
        .filter(seat -> seat.role().votes() && seat.site().isEmpty()
            && active.member(seat.id()).isEmpty())
        .findFirst().map(seat -> "the acceptors have sites, but the candidate " + seat.id()
            + " has none: write it before the name, as in " + seat.in("eu"));
  }

  public MemberGoal.Progress progress() {
    MemberGoal goal = log.stored();
    return new MemberGoal.Progress(
        goal, goal.isNone() || keepsReplica() ? waitsFor() : Optional.of(elsewhere()));
  }

  Optional<String> warning() {
    return waitsFor().map(what -> "the goal for the members is not reached: " + what);
  }

  private Optional<String> waitsFor() {
    MemberGoal goal = automatic.goal();
    List<String> gaps = goal.isNone() || !keepsReplica() ? List.of()
        : new Roster(goal, members.active()).gaps(this::trouble);
    return gaps.isEmpty() ? Optional.empty() : Optional.of(
        String.join("; ", gaps) + automatic.obstacleToGoal().map(why -> "; " + why).orElse(""));
  }

  /** Why no request may make that change. If the log is held up, nobody could end the goal. */
  Optional<String> objection(Configuration wanted) {
    boolean refused = new Roster(log.stored(), members.active()).isOverruledBy(wanted)
        && configurations.current().equals(configurations.active())
        && rules.obstacle(members.active(), id -> trouble(id).isEmpty()
            || Fitness.sickDisk(members.factsOf(id)).isPresent()).isEmpty();
    return refused ? Optional.of("the cluster chooses its members by a goal: set another one with"
        + " 'synod members want', or end it with 'synod members want --none'") : Optional.empty();
  }

  private Optional<Unfit> trouble(NodeId id) {
    return Fitness.forQuorum(members.factsOf(id))
        .or(() -> Optional.of(Unfit.NO_VOTE).filter(any -> Suspension.of(members.active(), id)))
        .or(() -> Optional.of(Unfit.SILENT).filter(any -> automatic.misses(id)));
  }

  private boolean keepsReplica() {
    return members.active().learners().contains(self);
  }

  private String elsewhere() {
    return self + " does not follow the log: ask one of " + members.active().learners();
  }
}
