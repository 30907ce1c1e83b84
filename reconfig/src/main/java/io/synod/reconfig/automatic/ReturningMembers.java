package io.synod.reconfig.automatic;

import io.synod.api.model.Member;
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
record ReturningMembers(LatestEra latest, Attendance attendance, ActiveConfiguration tracker) {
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
        && attendance.isBack(member)
        && tracker.couldVote(member.id());
  }

  /** It may have to say so itself: a leader with a new store need not have met its old one. */
  private boolean hasRejoined(Member member) {
    return latest.rejoins() && member.role().votes() && tracker.isWithoutVote(member)
        && attendance.isBack(member);
  }
}
