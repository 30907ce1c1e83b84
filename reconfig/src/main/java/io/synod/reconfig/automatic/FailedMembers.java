package io.synod.reconfig.automatic;

import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.register.RoundBasedRegister;
import io.synod.peers.fitness.Fitness;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.fitness.Unfit;
import io.synod.peers.liveness.FailureDetector;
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
    NodeId self, RoundBasedRegister register, RoundBasedConsensus consensus, LatestEra latest,
    FailureDetector detector, MemberFacts.Source facts, ReturningMembers returning) {
  /** {@code pendingNanos} says for how long the last era has not become active. */
  Optional<Due> suspension(long pendingNanos) {
    long timeout = latest.timeout();
    boolean urgent = isUrgent();
    List<String> reasons = new ArrayList<>();
    List<Member> members = new ArrayList<>(latest.last().members());
    members.replaceAll(member -> {
      Optional<String> failure = member.role() == Role.ACCEPTOR && timeout > 0
          ? failure(member.id(), timeout, urgent) : Optional.empty();
      if (failure.isEmpty()) {
        return member;
      }
      reasons.add(member.id() + " " + failure.get());
      return Suspension.suspend(latest.last(), member);
    });
    if (!hasAcceptor(members)) {
      members.replaceAll(
          member -> returning.isRestorable(member) ? Suspension.restore(member) : member);
    }
    if (!reasons.isEmpty() && pendingNanos >= FailureDetector.MUTE_TIMEOUTS * timeout) {
      keepOnlyHolders(members, reasons);
    }
    // A leader that is leaving must not hand everything to acceptors that may just have failed.
    return members.stream().anyMatch(m -> m.role() == Role.ACCEPTOR && detector.isPresent(m.id()))
        ? latest.due(Kind.SUSPEND, members, reasons) : Optional.empty();
  }

  /** If the own disk is as bad, a suspension would only cost a replica. */
  private Optional<String> failure(NodeId id, long timeout, boolean urgent) {
    return detector.failure(id, timeout, urgent).map(failure -> switch (failure) {
      case SILENT -> "does not answer";
      case STORE_WITHOUT_VOTE -> "has no vote with its store";
      case DOES_NOT_VOTE -> "does not vote";
    }).or(() -> sickDisk(id).filter(any -> sickDisk(self).isEmpty()).map(Unfit::text));
  }

  private Optional<Unfit> sickDisk(NodeId id) {
    return Fitness.sickDisk(facts.factsOf(id));
  }

  /** Whether writes wait for a suspension, which then does not wait for its time-out. */
  boolean isUrgent() {
    return register.isHeldUp() && latest.hurries();
  }

  /**
   * A pending era is replaced only by acceptors that have answered its leader. One that a rival
   * binds with a lease never does, and no leadership lasts long enough to call it mute.
   */
  private void keepOnlyHolders(List<Member> members, List<String> reasons) {
    List<Member> kept = new ArrayList<>(members);
    kept.replaceAll(member -> member.role() == Role.ACCEPTOR
        && !member.id().equals(self)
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
        && consensus.mayReplacePendingEra(latest.last().members(members));
  }

  /** A leader that is leaving may find that all acceptors of the next era have failed. */
  private static boolean hasAcceptor(List<Member> members) {
    return members.stream().anyMatch(member -> member.role() == Role.ACCEPTOR);
  }
}
