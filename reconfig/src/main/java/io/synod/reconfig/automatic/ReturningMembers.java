package io.synod.reconfig.automatic;

import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.peers.fitness.Fitness;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.liveness.FailureDetector;
import io.synod.reconfig.change.ActiveConfiguration;
import io.synod.reconfig.change.ChangeRequest.Kind;
import io.synod.reconfig.rules.Suspension;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Gives a member its vote back when it answers again and has caught up: one that was {@linkplain
 * Suspension suspended}, or with diskless quorums one that has lost its memory. The next
 * configuration names its store. Other learners are left alone.
 */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
final class ReturningMembers {
  private final LatestEra latest;
  private final FailureDetector detector;
  private final ActiveConfiguration tracker;
  private final MemberFacts.Source facts;

  ReturningMembers(LatestEra latest, FailureDetector detector, ActiveConfiguration tracker,
      MemberFacts.Source facts) {
    this.facts = facts;
    this.latest = latest;
    this.detector = detector;
    this.tracker = tracker;
  }

  Optional<Due> restoration() {
    List<String> reasons = new ArrayList<>();
    List<Member> members = new ArrayList<>(latest.last().members());
    members.replaceAll(member -> {
      boolean restored = isRestorable(member);
      if (restored || hasRejoined(member)) {
        reasons.add(member.id() + " answers again and has caught up");
      }
      return restored ? Suspension.restore(member) : member;
    });
    return latest.due(Kind.RESTORE, members, reasons);
  }

  boolean isRestorable(Member member) {
    return latest.timeout() > 0 && Suspension.of(latest.last(), member.id())
        && isBack(member.id(), facts.factsOf(member.id()));
  }

  /** It may have to say so itself: a leader with a new store need not have met its old one. */
  private boolean hasRejoined(Member member) {
    return latest.rejoins() && member.role().votes() && tracker.isWithoutVote(member)
        && isBack(member.id(), facts.factsOf(member.id()).given(member.role()));
  }

  /** Whether that member has no reason to stay without a vote, with these facts. */
  boolean isBack(NodeId id, MemberFacts its) {
    return detector.isBack(id, latest.timeout()) && Fitness.toVote(its).isEmpty();
  }
}
