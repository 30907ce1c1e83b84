package io.synod.node.status;

import io.synod.api.membership.MembershipStatus.MemberStatus;
import io.synod.api.model.Configuration;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.node.finding.Finding;
import io.synod.node.finding.MemberText;
import io.synod.peers.fitness.ServingReplicas;
import io.synod.reconfig.rules.Suspension;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The warnings about the members: with auxiliaries or a master, the service continues with one
 * main acceptor only; one replica alone can serve; no new leader could be elected; a member runs,
 * but cannot connect. Loop thread only.
 */
final class Risks {
  private final MemberView members;
  private final IrreplaceableLeader leader;
  private final BooleanSupplier hasMaster;

  Risks(MemberView members, IrreplaceableLeader leader, BooleanSupplier hasMaster) {
    this.members = members;
    this.leader = leader;
    this.hasMaster = hasMaster;
  }

  /** Asked only while a leader works, because otherwise the problem names the missing members. */
  List<Finding> all() {
    Configuration active = members.active();
    return Stream.of(
        leader.warning().flatMap(text -> warning(text, "a new leader could be elected again")),
        oneDisk(active).or(() -> silentAuxiliaries(active)), oneServingReplica(), mismatch(active))
        .flatMap(Optional::stream).toList();
  }

  private Optional<Finding> oneServingReplica() {
    ServingReplicas serving = members.serving();
    List<NodeId> behind = serving.withMachineBehind();
    return serving.fit().size() != 1 || behind.isEmpty() ? Optional.empty()
        : warning("only " + serving.fit().get(0) + " can answer commands and reads, because the"
            + " state machine of " + MemberText.names(behind) + " is behind its log. Do not stop "
            + serving.fit().get(0) + "; the status of the others says what they wait for",
            "the service no longer depends on one state machine");
  }

  private Optional<Finding> mismatch(Configuration active) {
    for (Member member : active.members()) {
      Optional<String> mismatch = members.mismatchOf(member.id());
      if (mismatch.isPresent() && !members.statusOf(member.id()).isHeard()) {
        return warning(mismatch.get(), "");
      }
    }
    return Optional.empty();
  }

  private Optional<Finding> oneDisk(Configuration active) {
    boolean goesOn = !active.auxiliaries().isEmpty()
        || hasMaster.getAsBoolean() && active.acceptors().size() == 1;
    if (!goesOn) {
      return Optional.empty();
    }
    List<NodeId> away = new ArrayList<>(active.learners());
    List<NodeId> storing = away.stream().filter(id -> members.statusOf(id).isVoting()).toList();
    away.removeAll(storing);
    if (storing.size() != 1 || away.isEmpty()) {
      return Optional.empty();
    }
    List<NodeId> returning = away.stream()
        .filter(id -> active.acceptors().contains(id) || Suspension.of(active, id)).toList();
    String names = MemberText.names(returning);
    String advice = returning.size() == 1 ? " votes again. Start " + names + " if it does not run"
        : " vote again. Start those that do not run";
    return warning("new writes are on one disk only, that of " + storing.get(0)
        + (returning.isEmpty() ? ", because learners do not vote" : ", until " + names + advice),
        "new writes are on more than one disk again");
  }

  private Optional<Finding> silentAuxiliaries(Configuration active) {
    List<NodeId> silent = active.auxiliaries().stream().map(members::statusOf)
        .filter(status -> !status.isHeard() && !status.reserve()).map(MemberStatus::id).toList();
    return silent.isEmpty() ? Optional.empty()
        : warning(MemberText.names(silent) + " does not answer. The service continues, but it would"
            + " stop if another member failed. The log of the nodes says why",
            "the auxiliaries answer again");
  }

  private static Optional<Finding> warning(String text, String over) {
    return Optional.of(new Finding(Finding.Kind.WARNING, text, over, Finding.GRACE_NANOS));
  }
}
