package io.synod.reconfig.change;

import io.synod.api.membership.ChangePlan;
import io.synod.api.membership.ChangePlan.FaultTolerance;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.peers.fitness.Fitness;
import io.synod.peers.fitness.ServingReplicas;
import io.synod.reconfig.rules.ConfigurationRules;
import io.synod.reconfig.rules.Failover;
import io.synod.reconfig.rules.QuorumShift;
import io.synod.reconfig.rules.QuorumTraits;
import io.synod.reconfig.rules.Tolerance;
import io.synod.reconfig.rules.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Computes what a change of members would do, without doing it. May be used on any thread. */
public final class ChangePlanner {
  private final ConfigurationRules rules;
  private final Places places;
  private final PlanInput facts;
  private final List<String> refusals = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  /** What the node that plans knows about passive acceptors. */
  public interface Places {
    /** Why it may not open that member; empty if it may. */
    Optional<String> refused(Member member);

    /** Whether that member is a witness with which a restarted node could continue. */
    boolean confirmsRestart(Member member);
  }

  /** For one plan. */
  public ChangePlanner(ConfigurationRules rules, Places places, PlanInput facts) {
    this.rules = rules;
    this.places = places;
    this.facts = facts;
  }

  /** Adds reasons for a refusal, and warnings, that the facts do not show. */
  public ChangePlanner also(List<String> moreRefusals, List<String> moreWarnings) {
    refusals.addAll(moreRefusals);
    warnings.addAll(moreWarnings);
    return this;
  }

  /** The plan for a change to that configuration. */
  public ChangePlan plan(Configuration after) {
    MembershipStatus status = facts.status();
    Configuration active = status.configuration();
    Configuration before = facts.replaced();
    TreeSet<NodeId> joining = joining(before, after);
    after.passive().stream().filter(member -> joining.contains(member.id()))
        .forEach(member -> places.refused(member).ifPresent(refusals::add));
    if (joining.isEmpty() && before.sameMembers(after)) {
      // An operator who replaces a member by itself expects another store.
      (after.members().stream().anyMatch(m -> m.incarnation().equals(Incarnation.PRESENT))
          ? refusals : warnings)
          .add("this would change nothing: members, stores, quorums and mode are already so");
    }
    Verdict verdict = rules.judge(before, after, id -> votesForChange(id, joining));
    refusals.addAll(verdict.refusals());
    warnings.addAll(verdict.inherited());
    QuorumShift.warning(rules.quorums(), before, after).ifPresent(warnings::add);
    warnings.addAll(rules.siteWarnings(before, after));
    if (refusals.isEmpty()) {
      verdict.obstacle().ifPresent(why -> refusals.add("the service would stop: " + why));
    }
    FaultTolerance now =
        faultTolerance(rules.tolerance(active), active, new TreeSet<>(), facts.leader());
    FaultTolerance then = verdict.tolerance().filter(any -> verdict.refusals().isEmpty())
        .map(tolerance -> faultTolerance(tolerance, after, joining, Optional.empty()))
        .orElseGet(() -> new FaultTolerance(after, -1, List.of(), List.of()));
    FaultTolerance weaker = then.tolerates() < now.tolerates() ? then : now;
    compare(now, then, after);
    return new ChangePlan(
        status.latestDecided(), now, weaker, then, copies(after, joining), refusals, warnings);
  }

  /** New members, members with a new address, and members whose new store gets a vote. */
  private TreeSet<NodeId> joining(Configuration before, Configuration after) {
    TreeSet<NodeId> joining = new TreeSet<>();
    for (Member member : after.members()) {
      Optional<Member> known = before.member(member.id());
      boolean learned = known.isPresent() && known.get().address().equals(member.address());
      boolean newStore = member.role().votes() && !facts.status().votes(member.id())
          && memberStatus(member.id()).filter(MemberStatus::isHeard).isPresent();
      if (!learned || newStore || mayHaveNewStore(member, known)) {
        joining.add(member.id());
      }
    }
    return joining;
  }

  /**
   * For a member that is replaced by itself, where no missing vote shows a new store: a proposer
   * has none, and an auxiliary in reserve does not report.
   */
  private boolean mayHaveNewStore(Member member, Optional<Member> known) {
    Optional<MemberStatus> status = memberStatus(member.id());
    boolean otherStore = member.role() == Role.PROPOSER
        && !known.map(Member::incarnation).equals(status.flatMap(MemberStatus::store));
    return member.incarnation().equals(Incarnation.PRESENT)
        && (otherStore || status.filter(MemberStatus::reserve).isPresent());
  }

  private FaultTolerance faultTolerance(Tolerance tolerance, Configuration configuration,
      Set<NodeId> joining, Optional<NodeId> leader) {
    return tolerance.with(id -> isAvailable(id, joining), facts.serving().withMachineBehind(),
        configuration.passive().stream().filter(member -> confirmsRestart(member, joining))
            .map(Member::id).toList(), leader);
  }

  /** The status shows what a witness does; for a new one, its plugin says what it will do. */
  private boolean confirmsRestart(Member member, Set<NodeId> joining) {
    boolean isNew =
        joining.contains(member.id()) || !facts.status().configuration().isAuxiliary(member.id());
    return places.confirmsRestart(member)
        && (isNew || memberStatus(member.id()).filter(MemberStatus::confirmsRestart).isPresent());
  }

  /** New members count as available, because the change waits for them. */
  private boolean isAvailable(NodeId id, Set<NodeId> joining) {
    return joining.contains(id) || facts.unfit(id).isEmpty();
  }

  private boolean votesForChange(NodeId id, Set<NodeId> joining) {
    return joining.contains(id) || facts.member(id).filter(Fitness::votesForChange).isPresent();
  }

  private Optional<MemberStatus> memberStatus(NodeId id) {
    return facts.status().memberStatuses().stream().filter(s -> s.id().equals(id)).findFirst();
  }

  private void compare(FaultTolerance now, FaultTolerance then, Configuration after) {
    List<NodeId> away =
        now.silent().stream().filter(id -> !votesForChange(id, new TreeSet<>())).toList();
    Set<NodeId> failed = new TreeSet<>(away);
    Tolerance present = rules.tolerance(now.configuration());
    // A master needs no write quorum to decide the change. The verdict covers the read quorum.
    boolean asksMaster = facts.leader().isPresent() && rules.node().hasMaster(now.configuration());
    if (facts.leader().filter(id -> present.dependsOn(id, failed)).isPresent()) {
      warnings.add("the leader " + facts.leader().get() + " must not stop before the change is"
          + " active: no new leader could be elected without " + away);
    } else if (!asksMaster && !present.survives(failed) && !present.decidesWithout(failed)) {
      refusals.add("the service has stopped: " + away
          + " do not answer or have no vote, and the other acceptors are not a quorum");
    }
    after.ids().forEach(id -> facts.member(id).flatMap(Fitness::sickDisk).ifPresent(
        why -> warnings.add(id + " " + why.text() + ", so commands cannot count on it")));
    ServingReplicas serving = facts.serving();
    List<NodeId> behind = serving.withMachineBehind().stream().filter(after::mayLead).toList();
    if (serving.losesOneIn(after) && serving.fit().stream().noneMatch(after::mayLead)
        && !behind.isEmpty()) {
      warnings.add("no replica that stays can serve now, because the state machines of " + behind
          + " are behind. The change waits until one can");
    }
    if (then.tolerates() == 0 && now.tolerates() > 0) {
      warnings.add("the new configuration tolerates no failure: the loss of " + then.smallestLoss()
          + " stops the service");
    }
    List<NodeId> absent =
        then.silent().stream().filter(id -> after.mayLead(id) && away.contains(id)).toList();
    if (!absent.isEmpty() && after.members().stream().anyMatch(m -> m.role() == Role.PASSIVE)) {
      warnings.add(absent + " do not answer. After the change they can get the log only from"
          + " another process, and no longer from the passive acceptors");
    }
    if (then.tolerates() >= 0 && hasEvenMajorities(after)) {
      warnings.add("an even number of acceptors does not help: with one fewer, the cluster"
          + " tolerates as many failures");
    }
  }

  private boolean hasEvenMajorities(Configuration after) {
    return after.acceptors().size() % 2 == 0 && rules.failover(after) == Failover.NONE
        && QuorumTraits.areMajorities(rules.quorums().apply(after));
  }

  private List<ChangePlan.SnapshotTransfer> copies(Configuration after, Set<NodeId> joining) {
    List<ChangePlan.SnapshotTransfer> copies = new ArrayList<>();
    for (NodeId id : joining) {
      if (after.member(id).filter(m -> m.role() == Role.AUXILIARY).isEmpty()) {
        copies.add(copy(id));
      }
    }
    return copies;
  }

  /**
   * The size of a snapshot and of the log after it; or, if the decisions are still kept, their
   * size.
   */
  private ChangePlan.SnapshotTransfer copy(NodeId id) {
    InstanceId has = memberStatus(id).flatMap(MemberStatus::decided).orElse(InstanceId.NONE);
    long missing = Math.max(0, facts.decided().minus(has));
    if (has.next().before(facts.retained())) {
      return new ChangePlan.SnapshotTransfer(id, facts.snapshotBytes() + facts.logBytes(), missing);
    }
    long logged = Math.max(1, facts.decided().minus(facts.snapshot()));
    return new ChangePlan.SnapshotTransfer(id,
        facts.logBytes() * Math.min(missing, logged) / logged, missing);
  }
}
