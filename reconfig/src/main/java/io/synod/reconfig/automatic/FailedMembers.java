package io.synod.reconfig.automatic;

import io.synod.api.model.Member;
import io.synod.api.model.Role;
import io.synod.api.plugin.ProtocolStack;
import io.synod.reconfig.change.ChangeRequest.Kind;
import io.synod.reconfig.rules.Suspension;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * {@linkplain Suspension Suspends} acceptors that have failed, also in an era that is not active
 * yet, if that era has a failover.
 */
record FailedMembers(
    ProtocolStack layers, LatestEra latest, Attendance attendance, ReturningMembers returning) {
  /** {@code pendingNanos} says for how long the last era has not become active. */
  Optional<Due> suspension(long pendingNanos) {
    long timeout = latest.timeout();
    boolean urgent = isUrgent();
    List<String> reasons = new ArrayList<>();
    List<Member> members = new ArrayList<>(latest.last().members());
    members.replaceAll(member -> {
      String failure = timeout > 0 && member.role() == Role.ACCEPTOR
          ? attendance.failure(member, timeout, urgent) : "";
      if (failure.isEmpty()) {
        return member;
      }
      reasons.add(member.id() + " " + failure);
      return Suspension.suspend(latest.last(), member);
    });
    if (!hasAcceptor(members)) {
      members.replaceAll(
          member -> returning.isRestorable(member) ? Suspension.restore(member) : member);
    }
    if (!reasons.isEmpty() && pendingNanos >= Attendance.MUTE_TIMEOUTS * timeout) {
      keepOnlyHolders(members, reasons);
    }
    // A leader that is leaving must not hand everything to acceptors that may just have failed.
    return members.stream().anyMatch(m -> m.role() == Role.ACCEPTOR && attendance.isPresent(m))
        ? latest.due(Kind.SUSPEND, members, reasons) : Optional.empty();
  }

  /** Whether writes wait for a suspension, which then does not wait for its time-out. */
  boolean isUrgent() {
    return layers.register().isHeldUp() && latest.hurries();
  }

  /**
   * A pending era is replaced only by acceptors that have answered its leader. One that a rival
   * binds with a lease never does, and no leadership lasts long enough to call it mute.
   */
  private void keepOnlyHolders(List<Member> members, List<String> reasons) {
    List<Member> kept = new ArrayList<>(members);
    kept.replaceAll(member -> member.role() == Role.ACCEPTOR
        && !member.id().equals(layers.context().self())
        ? Suspension.suspend(latest.last(), member) : member);
    if (!mayReplace(kept)) {
      return;
    }
    for (int i = 0; i < members.size(); i++) {
      Member suspended = kept.set(i, members.get(i));
      if (!mayReplace(kept)) {
        kept.set(i, suspended);
        members.set(i, suspended);
        reasons.add(suspended.id() + " does not vote");
      }
    }
  }

  private boolean mayReplace(List<Member> members) {
    return hasAcceptor(members)
        && layers.consensus().mayReplacePendingEra(latest.last().members(members));
  }

  /** A leader that is leaving may find that all acceptors of the next era have failed. */
  private static boolean hasAcceptor(List<Member> members) {
    return members.stream().anyMatch(member -> member.role() == Role.ACCEPTOR);
  }
}
