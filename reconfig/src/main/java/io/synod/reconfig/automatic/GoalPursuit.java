package io.synod.reconfig.automatic;

import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.peers.fitness.Fitness;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.timing.Durations;
import io.synod.peers.timing.Periods;
import io.synod.reconfig.change.ActiveConfiguration;
import io.synod.reconfig.change.ChangeRequest.Kind;
import io.synod.reconfig.goal.Condition;
import io.synod.reconfig.goal.NextStep;
import io.synod.reconfig.goal.Roster;
import io.synod.reconfig.rules.Suspension;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Watches the members and the candidates while this node leads a cluster with a goal, and says
 * which {@link NextStep} is due. Each leadership has its own, so time-outs begin afresh.
 */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
final class GoalPursuit {
  private final NodeContext context;
  private final LatestEra latest;
  private final FailureDetector detector;
  private final ActiveConfiguration tracker;
  private final MemberFacts.Source members;
  private final ReturningMembers returning;
  private final Periods periods;
  private final long begun;
  private List<NodeId> suspended;
  private MemberGoal goal = MemberGoal.NONE;
  private long askedAt;

  /** At first all get the time to answer. After a refusal, other changes get their turn. */
  private long restsUntil;

  /** The search asks the quorum plugin very often, so it is repeated only for other facts. */
  private Optional<Planned> planned = Optional.empty();
  private Optional<String> refusal = Optional.empty();

  private record Planned(Era era, NextStep.Facts facts, NextStep.Plan plan) {}

  GoalPursuit(NodeContext context, LatestEra latest, FailureDetector detector,
      ActiveConfiguration tracker, MemberFacts.Source members, ReturningMembers returning) {
    this.members = members;
    this.context = context;
    this.latest = latest;
    this.detector = detector;
    this.tracker = tracker;
    this.returning = returning;
    this.periods = Periods.of(context.settings());
    this.begun = now();
    this.suspended = Suspension.in(latest.last());
    this.askedAt = begun - Durations.SELDOM;
    this.restsUntil = begun + Durations.WATCH;
  }

  MemberGoal goal() {
    return goal;
  }

  void onRollCall(MemberGoal stored) {
    refusal = refusal.filter(why -> stored.equals(goal));
    goal = stored;
    Roster roster = new Roster(goal, latest.last());
    askThoseThatDoNotReport(roster);
    countSuspensions();
    SortedMap<NodeId, Condition> conditions = new TreeMap<>();
    roster.outside().forEach(candidate ->
        conditions.put(candidate.id(), outside(candidate.id())));
    latest.last().members().forEach(member -> conditions.put(member.id(), examine(member)));
    NextStep.Facts facts = new NextStep.Facts(roster, context.self(), conditions);
    NextStep.Plan plan = planned.filter(last -> last.facts().equals(facts)).map(Planned::plan)
        .orElseGet(() -> NextStep.plan(latest.rules(), facts));
    planned = Optional.of(new Planned(latest.era(), facts, plan));
  }

  private void askThoseThatDoNotReport(Roster roster) {
    if (now() - askedAt >= Math.min(timeout(), MemberStatus.SILENT.toNanos()) / 4) {
      askedAt = now();
      tracker.askCandidates(roster.outside());
      tracker.askAuxiliaries(Collections.singleton(context.self()));
    }
  }

  private void countSuspensions() {
    List<NodeId> before = suspended;
    suspended = Suspension.in(latest.last());
    suspended.stream().filter(id -> !before.contains(id)).forEach(detector.records()::suspended);
  }

  /** It gets the log only when it is invited. */
  private Condition outside(NodeId id) {
    if (!detector.isAlive(id)) {
      return Condition.AWAY;
    }
    return Fitness.toVote(members.factsOf(id).given(Role.AUXILIARY)).isEmpty()
        ? proven(id) : Condition.UNPROVEN;
  }

  private Condition examine(Member member) {
    NodeId id = member.id();
    MemberFacts facts = members.factsOf(id);
    boolean lacksVote = member.role().votes() && tracker.isWithoutVote(member);
    boolean isSick = Fitness.sickDisk(facts).isPresent();
    if (hasFailed(id, facts)) {
      if (lacksVote && detector.isAlive(id) && proven(id) == Condition.READY
          && (!member.role().learns() || returning.isBack(id, facts.given(member.role())))) {
        return Condition.EMPTIED;
      } else if (!lacksVote) {
        detector.records().failedGoal(id);
      }
      return isSick && detector.isAlive(id) ? Condition.INCURABLE : Condition.FAILED;
    } else if (lacksVote || suspended.contains(id) || !detector.isAlive(id)) {
      return Condition.AWAY;
    } else if (isSick) {
      return Condition.SICK;
    }
    return member.role().votes() || returning.isBack(id, facts) ? proven(id) : Condition.UNPROVEN;
  }

  private boolean hasFailed(NodeId id, MemberFacts facts) {
    if (suspended.contains(id) && detector.flaps(id)) {
      return true;
    }
    boolean hasWatched = now() - begun >= timeout();
    // A member in a crash loop may win the election at each start, so that no leader lasts.
    return hasWatched && detector.failure(id, timeout(), false).isPresent()
        || (hasWatched || facts.keepsFailing()) && detector.downtime(id) >= timeout()
            && Fitness.toVote(facts).filter(reason -> !reason.soonPasses()).isPresent();
  }

  private Condition proven(NodeId id) {
    return detector.isOnProbation(id, timeout()) ? Condition.UNPROVEN : Condition.READY;
  }

  Optional<Due> due() {
    return step().filter(any -> now() - restsUntil >= 0)
        .map(step -> new Due(Kind.GOAL, latest.era(), step.wanted(), step.why()));
  }

  private Optional<NextStep.Step> step() {
    return planned.filter(last -> last.era().equals(latest.era()))
        .flatMap(last -> last.plan().step());
  }

  /** After a refusal of the step that is still due, other candidates get their turn. */
  void ended(Due change, ChangeOutcome outcome) {
    if (outcome instanceof ChangeOutcome.Refused refused && due().equals(Optional.of(change))) {
      refusal = Optional.of("the last step was refused: " + refused.reason());
      restsUntil = now() + FailureDetector.PROBATION_NANOS / 2;
      step().orElseThrow().newcomers().forEach(detector.records()::failedGoal);
    } else if (outcome instanceof ChangeOutcome.Active) {
      refusal = Optional.empty();
    }
  }

  /** Only the leader asks auxiliaries often enough to know this. */
  boolean misses(NodeId id) {
    return now() - begun >= Durations.WATCH && planned
        .map(last -> last.facts().conditions().get(id)).filter(its -> !its.answers()).isPresent();
  }

  /** Why the cluster gets no closer to the goal. */
  Optional<String> obstacle() {
    return refusal.or(() -> planned.map(Planned::plan).filter(plan -> plan.step().isEmpty())
        .flatMap(NextStep.Plan::obstacle));
  }

  private long timeout() {
    return periods.failureTimeout(goal.replaceAfter().toNanos());
  }

  private long now() {
    return context.clock().nanos();
  }
}
