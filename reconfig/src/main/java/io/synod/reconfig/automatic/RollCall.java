package io.synod.reconfig.automatic;

import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.register.RoundBasedRegister;
import io.synod.peers.liveness.FailureDetector;
import io.synod.peers.liveness.PeerRecords;
import io.synod.reconfig.change.ActiveConfiguration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Looks at each member, and writes what it finds into the {@link PeerRecords}. Every node that may
 * lead does so, also while it does not lead: leaders that depose each other must not start to wait
 * again each time.
 */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
record RollCall(
    FailureDetector detector, ActiveConfiguration tracker, RoundBasedRegister register) {
  void take(Configuration configuration, long timeout) {
    PeerRecords records = detector.records();
    records.beginRollCall(configuration.ids());
    Set<NodeId> unanswered = register.silentAcceptors();
    for (Member member : configuration.members()) {
      NodeId id = member.id();
      boolean away = !detector.answersRollCall(id)
          || member.role().votes() && tracker.isWithoutVote(member);
      boolean founding = tracker.isFounding(id) && detector.isFresh(id);
      records.called(id, away, unanswered.contains(id), founding);
      if (detector.failure(id, timeout, false)
          .equals(Optional.of(FailureDetector.Failure.DOES_NOT_VOTE))) {
        records.failedToVote(id);
      }
      if (detector.isOverdue(id) && member.role().learns()) {
        tracker.ask(id);
      }
    }
  }

  /** This node stops to call, so its findings would be outdated when it leads again. */
  void forget() {
    detector.records().keepAttendanceOf(List.of());
  }
}
