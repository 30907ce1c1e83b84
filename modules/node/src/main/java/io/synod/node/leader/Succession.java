package io.synod.node.leader;

import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.NodeId;
import io.synod.reconfig.change.ActiveConfiguration;
import java.util.Comparator;
import java.util.Optional;

/** Passes leadership on, by request or because this node stops. Loop thread only. */
public final class Succession {
  private final NodeId self;
  private final WeakLeaderElection election;
  private final PreferredLeader preferred;
  private final ActiveConfiguration tracker;

  public Succession(NodeId self, WeakLeaderElection election, PreferredLeader preferred,
      ActiveConfiguration tracker) {
    this.self = self;
    this.election = election;
    this.preferred = preferred;
    this.tracker = tracker;
  }

  /** Asks for that member as the leader. */
  public void prefer(NodeId successor) {
    election.transferTo(successor);
  }

  /**
   * This node is about to stop, so the others must not elect it. If it leads, the best preferred
   * member takes over, or else the candidate with the longest log.
   *
   * @return whether this node led and has a successor
   */
  public boolean leave() {
    Optional<NodeId> successor = preferred.bestOf(election.candidates())
        .or(() -> election.candidates().stream().max(Comparator.comparing(tracker::decided)));
    if (successor.isEmpty()) {
      return false;
    }
    boolean led = election.leader().equals(Optional.of(self));
    if (led) {
      election.transferTo(successor.get());
    }
    election.eligible(false);
    return led;
  }

  /** Whether no other node leads yet, and one can. */
  public boolean awaitsSuccessor() {
    return election.leader().filter(id -> !id.equals(self)).isEmpty()
        && !election.candidates().isEmpty();
  }
}
