package io.synod.node.peers;

import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeObserver.LeaderChange;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.NameClash;
import io.synod.api.transport.PeerAddress;
import io.synod.peers.timing.Periods;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** What a node tells its network about its peers, and asks it. Called on the loop. */
public interface PeerNetwork {
  /** A network that reaches every node by its id. */
  PeerNetwork BY_ID = new PeerNetwork() {};

  /** The addresses of the nodes have changed; also called while the journal is replayed. */
  default void reach(Map<NodeId, PeerAddress> addresses) {}

  /** From now on, the messages of this node have that id as their label. */
  default void label(ClusterId id) {}

  /** Whether only nodes of the own cluster can reach this one, because a host has checked that. */
  default boolean keepsStrangersOut() {
    return false;
  }

  /** The time within which a running peer reaches a node that has begun to listen. */
  default Duration timeToBeCalled() {
    return Duration.ZERO;
  }

  /** The same without the pauses of a transport: each report of progress may open a connection. */
  static Duration timeToBeCalledBy(Settings settings) {
    return Duration.ofNanos(2 * Periods.of(settings).report());
  }

  /** Called every second: whether to accept messages of unknown nodes. */
  default void listenToAll(boolean all) {}

  /** Whether that node is known to run, so that it will answer, however late. */
  default boolean willAnswer(NodeId id) {
    return false;
  }

  /** Why the release, the transport or the TLS of a peer does not fit. */
  default Optional<String> incompatibility(NodeId id) {
    return Optional.empty();
  }

  /** As {@code Transport.nameClash}. */
  default Optional<NameClash> nameClash(NodeId peer) {
    return Optional.empty();
  }

  /** This node follows another leader than before. */
  default void leaderChanged(NodeId leader, LeaderChange reason) {}
}
