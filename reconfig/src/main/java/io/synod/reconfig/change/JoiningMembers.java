package io.synod.reconfig.change;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.reconfig.rules.Suspension;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The members of a requested configuration whose store has no vote in the active one. They learn
 * the log first, and the change is proposed only when they have caught up, so that they cannot
 * delay the service. If a member is to vote with its current store, it must have sent a message
 * since the request; an earlier message may have come from a store that is now lost.
 */
final class JoiningMembers {
  /**
   * The number of earlier positions that are kept: a new member must have learned what was decided
   * then. They cover a second, because the reports of a distant member are old when they arrive.
   */
  private static final int BEHIND = 200;

  private final TotalOrderBroadcast broadcast;
  private final ActiveConfiguration tracker;
  private final Configuration active;
  private final Configuration wanted;
  private final LongSupplier sinceNanos;
  private final ArrayDeque<InstanceId> decided = new ArrayDeque<>();

  /** {@code sinceNanos} returns the time since the change was requested. */
  JoiningMembers(
      TotalOrderBroadcast broadcast, ActiveConfiguration tracker, Configuration active,
      Configuration wanted, LongSupplier sinceNanos) {
    this.broadcast = broadcast;
    this.tracker = tracker;
    this.active = active;
    this.wanted = wanted;
    this.sinceNanos = sinceNanos;
    decided.add(broadcast.decided());
  }

  Configuration wanted() {
    return wanted;
  }

  void invite() {
    tracker.invite(wanted.ids());
    tracker.reachable(wanted);
    wanted.ids().stream().filter(this::isNew).forEach(this::ask);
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
        && !isNotAtNewAddress(member);
  }

  /** A member sends its reports from wherever it is, so they do not prove its new address. */
  private boolean isNotAtNewAddress(Member member) {
    return member.isProcess()
        && active.member(member.id()).filter(was -> !was.acceptor().equals(member.acceptor()))
            .isPresent()
        && !tracker.isReached(member.id(), sinceNanos.getAsLong());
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
    return promoted || tracker.isWithoutVote(member.get());
  }

  /** Called regularly: asks the members that are behind for their progress. */
  void tick() {
    late(decided.peek()).forEach(this::ask);
    // A new auxiliary reports only on request.
    wanted.auxiliaries().stream().filter(id -> isNew(id) && !tracker.detector().isFresh(id))
        .forEach(this::ask);
    decided.add(broadcast.decided());
    if (decided.size() > BEHIND) {
      decided.poll();
    }
  }

  /** Whether all of them have learned what was decided a short while ago. */
  boolean ready() {
    return late(decided.peek()).isEmpty();
  }

  /** Whether the change must wait for this member. */
  private static boolean wanted(Member member) {
    return member.role().votes() || member.role().leads();
  }

  private List<NodeId> late(InstanceId least) {
    List<NodeId> late = new ArrayList<>();
    for (Member member : wanted.members()) {
      boolean must = wanted(member) && isNew(member.id());
      boolean behind = member.role().leads() && tracker.decided(member.id()).before(least);
      boolean unheard = wanted(member) && takesPresent(member) && !heardSince(member);
      if (unheard || must && (tracker.store(member.id()).isEmpty() || behind)) {
        late.add(member.id());
      }
    }
    return late;
  }

  /** Members that are gone, or do not answer at their new address. */
  List<Member> unheard() {
    return wanted.members().stream()
        .filter(m -> wanted(m) && (takesPresent(m) || isNew(m.id()))
            && (tracker.detector().isGone(m.id(), sinceNanos.getAsLong()) || isNotAtNewAddress(m)))
        .toList();
  }

  /** The members that are not ready, and the reasons. */
  String behind() {
    InstanceId least = decided.peek();
    List<String> each = new ArrayList<>();
    for (NodeId id : late(least)) {
      boolean heard = wanted.member(id).filter(m -> !takesPresent(m) || heardSince(m)).isPresent();
      each.add(broadcast.progressOf(id).filter(report -> heard).map(NodeProgress::decided)
          .map(d -> id + " has learned up to instance " + d + " of " + broadcast.decided())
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
      return before.orElseThrow().incarnation();
    }
    return tracker.store(member.id())
        .orElse(takesPresent(member) ? Incarnation.FIRST_STORE : member.incarnation());
  }
}
