package io.synod.api.election;

import io.synod.api.message.ElectionMessage;
import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Weak leader election (Deconstructing Paxos §3.3, Ω): eventually {@code leader()} returns the same
 * correct process at every correct process, and no longer changes. Until then there may be several
 * leaders, or none. Loop thread only.
 */
public interface WeakLeaderElection {
  /** The process that this process takes for the leader now. */
  Optional<NodeId> leader();

  /** Sets the listener for every change of {@link #leader()}; once, before the start. */
  void onChange(Consumer<Optional<NodeId>> listener);

  /**
   * Starts to take part: sends heartbeats and expects them from others.
   *
   * @param epoch how often this process has started with its store
   */
  void start(long epoch);

  /** Whether this node may be elected; while false it only follows. */
  void eligible(boolean eligible);

  /** The members of the election have changed. */
  void members(Configuration configuration);

  /** Receives an election message of a peer. */
  void onMessage(NodeId from, ElectionMessage message);

  /**
   * Any message of a peer counts as a heartbeat. Implement it: the default serves plugins of
   * earlier releases.
   */
  default void onHeartbeat(NodeId from) {
    onSignOfLife(from);
  }

  /**
   * The process of that peer seems to have ended, so it may be suspected without a time-out, until
   * its next message. The hint may be wrong: it must not shorten a lease.
   */
  default void onDown(NodeId peer) {}

  /**
   * The members that this process has heard, and now believes to have failed; in order. The node
   * asks in every turn, so the answer must be cheap. It uses them only to stop waiting sooner.
   */
  default Set<NodeId> suspected() {
    return Set.of();
  }

  /**
   * Whether a member that follows this process is known to hear that acceptor. If this process
   * suspects the acceptor, then only their link has failed.
   */
  default boolean isHeardByFollower(NodeId acceptor) {
    return false;
  }

  /**
   * Asks for {@code successor} as the next leader. It leads once a majority knows of the request,
   * unless it fails. Nothing happens if it may not lead, or if this process is not a member.
   * Implement it: the default serves plugins of earlier releases.
   */
  default void transferTo(NodeId successor) {
    prefer(successor);
  }

  /**
   * The other processes that can be elected now, as far as this one knows. A leader that is closed
   * transfers leadership to one of them; if there is none, it stops at once.
   * {@code synod.election.prefer} also works only with this method and {@link #transferTo}.
   */
  default Set<NodeId> candidates() {
    return Set.of();
  }

  /** This process led, and a higher ballot of another leader ended that. */
  void onDeposed();

  /** @deprecated Implement {@link #onHeartbeat}. */
  @Deprecated
  default void onSignOfLife(NodeId from) {
    throw new UnsupportedOperationException(
        getClass().getName() + " must implement onHeartbeat");
  }

  /** @deprecated Implement {@link #transferTo}. */
  @Deprecated
  default void prefer(NodeId successor) {
    throw new UnsupportedOperationException(
        getClass().getName() + " must implement transferTo");
  }
}
