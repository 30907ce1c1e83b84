package io.synod.typed;

import io.synod.api.model.NodeId;
import io.synod.api.replication.StateMachine;
import io.synod.typed.codec.Announcement;
import io.synod.typed.codec.ReplicatedState;
import java.util.List;
import java.util.Optional;

/**
 * Keeps the {@link Agreement} of the replicas on layout and members, and activates a version of the
 * application when all of them run it. Replicated; for the state machine's thread.
 */
final class VersionActivation {
  private final Layout layout;
  private final OwnRelease release;
  private Optional<Agreement> agreement = Optional.empty();

  VersionActivation(Layout layout, OwnRelease release) {
    this.layout = layout;
    this.release = release;
  }

  /** Empty until the first note. */
  Optional<Agreement> agreement() {
    return agreement;
  }

  /** The state after an announcement, with the version that it activates. */
  ReplicatedState announce(ReplicatedState now, Announcement announcement) {
    if (agreement.isEmpty()) {
      return adopt(now.announced(announcement), agreement);
    }
    ReplicatedState next = now.runs(announcement.replica(), announcement.version());
    // The replica may know of a new member before the leader's note about it is in the log.
    return adopt(next.activated(Math.min(
        ready(next, agreement.get()), next.common(announcement.replicas()))), agreement);
  }

  /** The highest version that all replicas have announced, and whose layout the log has. */
  private static int ready(ReplicatedState state, Agreement agreed) {
    return Math.min(state.common(agreed.replicas()), agreed.layout().version());
  }

  /** What this replica should write into the log for the agreement; empty if nothing. */
  Optional<Note> dueNote(ReplicatedState now, StateMachine.Cluster cluster, Guards guards) {
    if (agreement.filter(known -> known.adopted() > known.highestAdopted()).isPresent()) {
      return Optional.of(new Note.Adopted(agreement.get().adopted()));
    } else if (!cluster.leads()) {
      return Optional.empty();
    }
    List<String> replicas = cluster.replicas().stream().map(NodeId::name).toList();
    Layout proposal = agreement
        .map(known -> release.proposal(known.layout(), now.version(), cluster.logFormat()))
        .orElse(layout);
    boolean said = agreement.filter(known -> known.layout().equals(proposal)
        && known.replicas().equals(replicas) && ready(now, known) <= now.version()).isPresent();
    return said || proposal.version() > now.version() && guards.holdBackVersion()
        ? Optional.empty() : Optional.of(new Note.OfLeader(proposal, replicas));
  }

  /** The state after a note about versions. */
  ReplicatedState apply(ReplicatedState now, Note note) {
    if (note instanceof Note.Runs runs) {
      return now.runs(runs.replica(), runs.version());
    } else if (note instanceof Note.Adopted report) {
      agreement = agreement.map(known -> known.next(report));
      agreement.ifPresent(release::requireAllCommands);
    } else if (note instanceof Note.OfLeader leader
        && leader.layout().version() >= now.version()) { // an older leader has stopped by now
      Agreement next = agreement.map(known -> known.next(leader, now.version()))
          .orElseGet(() -> new Agreement(leader.layout(), leader.replicas(), now.number(), 0));
      return adopt(now.activated(ready(now, next)), Optional.of(next));
    }
    return now;
  }

  /**
   * Takes {@code agreed} as the agreement, and returns {@code state}. Throws if this release does
   * not fit them.
   */
  ReplicatedState adopt(ReplicatedState state, Optional<Agreement> agreed) {
    release.requireFit(state.version(), agreed);
    agreement = agreed.map(known -> known.sharing(layout));
    return state;
  }
}
