package io.synod.reconfig.change;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.peers.fitness.Fitness;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.fitness.ReplicaComparison;
import io.synod.peers.fitness.ServingReplicas;
import io.synod.peers.fitness.Unfit;
import io.synod.reconfig.rules.Suspension;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The members of a requested configuration whose store has no vote in the active one. They learn
 * the log first, and the change is proposed only when they have caught up, so that they cannot
 * delay the service. A member that gets a vote or an address must answer there after the request:
 * an earlier message may have come from a store that is now lost.
 */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
final class JoiningMembers {
  private final TotalOrderBroadcast broadcast;
  private final ActiveConfiguration tracker;
  private final Configuration active;
  private final Configuration wanted;
  private final ChangeRequest.Kind kind;
  private final LongSupplier sinceNanos;
  private final MemberFacts.Source facts;
  private final ReplicaComparison comparison;
  private Optional<ReplicaComparison.Round> round = Optional.empty();

  /** {@code sinceNanos} returns the time since the change was requested. */
  JoiningMembers(TotalOrderBroadcast broadcast, ActiveConfiguration tracker,
      NodeServices node, Configuration active, Configuration wanted,
      ChangeRequest.Kind kind, LongSupplier sinceNanos) {
    this.facts = node.facts();
    this.comparison = node.comparison();
    this.kind = kind;
    this.broadcast = broadcast;
    this.tracker = tracker;
    this.active = active;
    this.wanted = wanted;
    this.sinceNanos = sinceNanos;
  }

  Configuration wanted() {
    return wanted;
  }

  void invite() {
    tracker.invite(wanted.ids());
    tracker.reachable(wanted);
    wanted.ids().stream().filter(id -> isNew(id) || hasLostVote(id)).forEach(this::ask);
  }

  /** Only a member that is to keep the log is invited to copy it. */
  private void ask(NodeId id) {
    if (wanted.isAuxiliary(id)) {
      tracker.ask(id);
    } else {
      broadcast.setJoining(id, true);
    }
  }

  void uninvite() {
    tracker.invite(List.of());
    wanted.ids().forEach(id -> broadcast.setJoining(id, false));
  }

  /** Whether that member gets its vote for the store that it has now, whichever it is. */
  private static boolean takesPresent(Member member) {
    return member.incarnation().equals(Incarnation.PRESENT);
  }

  boolean takesPresent(NodeId id) {
    return wanted.member(id).filter(member -> takesPresent(member)).isPresent();
  }

  /**
   * Members that should get another store or address, but still answer with the store that votes.
   */
  List<NodeId> unchanged() {
    return wanted.members().stream()
        .filter(m -> takesPresent(m) && heardSince(m) && !isNew(m.id()))
        .map(Member::id).toList();
  }

  private boolean heardSince(Member member) {
    return tracker.detector().hasReportedSince(member.id(), sinceNanos.getAsLong())
        && isReached(member);
  }

  /** A member sends its reports from wherever it is, so they do not prove its address. */
  private boolean isReached(Member member) {
    return !member.isProcess() || !kind.asksMembers()
        || tracker.isReached(member.id(), sinceNanos.getAsLong());
  }

  /** Whether that member gets another address. */
  boolean moves(NodeId id) {
    return active.member(id).flatMap(was -> wanted.member(id)
        .filter(will -> !will.address().equals(was.address()))).isPresent();
  }

  /** Only a new learner may start later, because nothing depends on it. */
  private boolean mustAnswer(Member member) {
    return moves(member.id()) || matters(member) && (isNew(member.id()) || takesPresent(member));
  }

  /** Whether the node is not a member yet, has a new store, or gets a new role. */
  private boolean isNew(NodeId id) {
    Optional<Member> member = active.member(id);
    if (member.isEmpty() || member.get().role() == Role.LEARNER) {
      return true;
    }
    Role was = member.get().role();
    boolean promoted = wanted.member(id).map(Member::role).filter(will ->
        will.votes() && !was.votes() || will.learns() && !was.learns()).isPresent();
    // A new store that has fallen silent again must not hold up a change that does not name it.
    return promoted || hasLostVote(id) && (takesPresent(id) || tracker.detector().isAlive(id));
  }

  private boolean hasLostVote(NodeId id) {
    return active.member(id).filter(tracker::isWithoutVote).isPresent();
  }

  /** Called regularly: asks the members that are behind for their progress. */
  void tick() {
    late().forEach(this::ask);
    awaitedReplicas().keySet().forEach(tracker::ask);
    // A new auxiliary reports only on request.
    wanted.auxiliaries().stream().filter(id -> isNew(id) && !tracker.detector().isFresh(id))
        .forEach(this::ask);
  }

  /** Whether all of them are fit for their roles. */
  boolean ready() {
    return late().isEmpty();
  }

  private static boolean matters(Member member) {
    return member.role().votes() || member.role().leads();
  }

  private List<NodeId> late() {
    return wanted.members().stream()
        .filter(m -> mustAnswer(m) && !heardSince(m) || unfit(m).isPresent())
        .map(Member::id).toList();
  }

  private Optional<Unfit> unfit(Member member) {
    return !matters(member) || !isNew(member.id()) ? Optional.empty()
        : Fitness.toVote(
            facts.factsSince(member.id(), sinceNanos.getAsLong()).given(member.role()));
  }

  /**
   * A change that takes a serving replica away needs another one that stays. Without one, the
   * newcomers take over all clients, so each must be able to serve. Returns those that cannot yet.
   */
  private Map<NodeId, Unfit> awaitedReplicas() {
    if (!kind.asksMembers() || !ServingReplicas.of(active, facts::factsOf).losesOneIn(wanted)) {
      return new TreeMap<>();
    }
    ServingReplicas next =
        ServingReplicas.of(wanted, id -> facts.factsSince(id, sinceNanos.getAsLong()));
    boolean isServed = !next.fit().stream().allMatch(this::isNew)
        || !next.fit().isEmpty() && next.unfit().keySet().stream().noneMatch(this::isNew);
    return isServed ? new TreeMap<>() : next.unfit();
  }

  /** Why the new members could decide commands, but not answer them. */
  Optional<String> withoutService() {
    return Optional.of(awaitedReplicas()).filter(awaited -> !awaited.isEmpty()).map(awaited ->
        "waiting for the replicas that are to take over: " + Unfit.describe(awaited));
  }

  /** Why the differences between replicas forbid the change, once they are compared. */
  Optional<String> objection() {
    return round.filter(ReplicaComparison.Round::isDone)
        .flatMap(ReplicaComparison.Round::objection);
  }

  /** Whether the differences that are known without a new comparison speak against the change. */
  boolean areSuspect() {
    return kind.asksMembers() && comparison.objection(wanted, newcomers()).isPresent();
  }

  /**
   * Begins to compare the replicas that get a vote; true when nothing speaks against them. A vote
   * that automation gives back replaces no replica, and must not wait for a hash.
   */
  boolean areCompared() {
    if (kind.asksMembers() && round.isEmpty()) {
      round = Optional.of(comparison.compare(wanted, newcomers()));
    }
    return round.map(ReplicaComparison.Round::isDone).orElse(true) && objection().isEmpty();
  }

  private List<NodeId> newcomers() {
    return wanted.ids().stream().filter(id -> wanted.mayLead(id) && isNew(id)).toList();
  }

  /** Members that are gone, or do not answer at their new address. */
  List<Member> unheard() {
    return wanted.members().stream()
        .filter(m -> mustAnswer(m)
            && (tracker.detector().isGone(m.id(), sinceNanos.getAsLong()) || !isReached(m)))
        .toList();
  }

  /** The members that are not ready, and the reasons. */
  String behind() {
    List<String> each = new ArrayList<>();
    for (NodeId id : late()) {
      Member member = wanted.member(id).orElseThrow();
      each.add(unfit(member).filter(why -> heardSince(member))
          .map(why -> why != Unfit.BEHIND ? id + " " + why.text() : id + " has learned up to"
              + " instance " + tracker.decided(id) + " of " + broadcast.decided())
          .orElse("no message from " + id + " yet"));
    }
    return "waiting for new members to catch up: " + String.join(", ", each);
  }

  /** The configuration with the stores that its members have now. */
  Configuration resolved() {
    List<Member> members = new ArrayList<>();
    for (Member member : wanted.members()) {
      members.add(new Member(member.id(), storeOf(member), member.acceptor(), member.role()));
    }
    return wanted.members(members);
  }

  private Incarnation storeOf(Member member) {
    Optional<Member> before = active.member(member.id());
    if (member.role() == Role.LEARNER) {
      return Suspension.of(wanted, member.id()) && before.isPresent() ? member.incarnation()
          : Incarnation.FIRST_STORE;
    } else if (!isNew(member.id()) && member.role().votes()) {
      // A passive acceptor cannot say that it is a first store, and a new member never saw that.
      Member kept = before.orElseThrow();
      return kept.isProcess() ? kept.incarnation()
          : tracker.voting(kept).orElse(kept.incarnation());
    }
    return tracker.store(member.id())
        .orElse(takesPresent(member) ? Incarnation.FIRST_STORE : member.incarnation());
  }

  /**
   * Whether {@code decided} differs from {@code before} for each member that should get another
   * store or address.
   */
  static boolean namesPresentStores(
      Optional<Configuration> before, Configuration decided, Configuration wanted) {
    return before.isEmpty() || wanted.members().stream()
        .filter(m -> m.incarnation().equals(Incarnation.PRESENT))
        .noneMatch(m -> decided.member(m.id()).equals(before.get().member(m.id())));
  }
}
