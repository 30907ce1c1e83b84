package io.synod.node.peers;

import io.synod.api.message.ElectionMessage.Recovered;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.ProtocolStack;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The replicas that seem to have failed: the election suspects them, or the transport says that
 * they are down. Both may be wrong, so this decides only how long the node waits. Auxiliaries are
 * never suspected, because nobody stands in for them. Loop thread only.
 */
public final class Suspicions {
  /** A change of members costs more than an election, so it needs a longer silence. */
  private static final long LASTING_NANOS = Duration.ofMillis(100).toNanos();
  /** After a longer turn, messages of the peer may have arrived that are not handled yet. */
  private static final long TURN_NANOS = Duration.ofMillis(50).toNanos();
  private static final long DOUBT_NANOS = Duration.ofMinutes(5).toNanos();

  private final ProtocolStack layers;
  /** Those that have sent nothing since the hint of the transport. */
  private final Set<NodeId> down = new TreeSet<>();
  /** For how many nanoseconds in which this node ran each one is suspected. */
  private final Map<NodeId, Long> suspected = new TreeMap<>();
  private final Map<NodeId, Pauses> pauses = new TreeMap<>();
  /** When a peer was last heard again without a restart: its link had refused, not its process. */
  private final Map<NodeId, Long> misreportedAt = new TreeMap<>();
  private long countedAt;

  Suspicions(ProtocolStack layers) {
    this.layers = layers;
  }

  /** The transport says that the process of this peer has ended. */
  public void onDown(NodeId peer) {
    if (isReplica(peer) && down.add(peer) && isDown(peer)) {
      layers.context().log().info(peer + " has closed its connections, and refuses new ones");
      layers.election().onDown(peer);
    }
  }

  private boolean isReplica(NodeId peer) {
    return layers.configurations().activeConfiguration().member(peer)
        .filter(member -> member.role().learns()).isPresent();
  }

  /** Any message of that peer has arrived. */
  public void heard(NodeId peer, Message message) {
    if (down.remove(peer)) {
      misreportedAt.put(peer, now());
    }
    if (message instanceof Recovered || !pauses.containsKey(peer)) {
      misreportedAt.remove(peer);
      pauses.put(peer, new Pauses(now()));
    } else {
      pauses.get(peer).heard(now());
    }
  }

  /** Tells the register if other peers are suspected than in the last turn. */
  public void endOfTurn() {
    Set<NodeId> silent = layers.election().suspected();
    if (suspected.isEmpty() && silent.isEmpty() && down.isEmpty()) {
      return;
    }
    Set<NodeId> all = new TreeSet<>(silent);
    all.removeIf(peer -> !isReplica(peer));
    down.removeIf(peer -> !isReplica(peer));
    down.stream().filter(this::isDown).forEach(all::add);
    if (!all.equals(suspected.keySet())) {
      layers.register().onSuspected(all);
    }
    long now = now();
    long passed = Math.min(now - countedAt, TURN_NANOS);
    countedAt = now;
    suspected.keySet().retainAll(all);
    all.forEach(peer -> suspected.merge(peer, 0L, (before, zero) -> before + passed));
  }

  boolean isDown(NodeId peer) {
    return down.contains(peer) && !isInDoubt(peer);
  }

  private boolean isInDoubt(NodeId peer) {
    return misreportedAt.containsKey(peer) && now() - misreportedAt.get(peer) < DOUBT_NANOS;
  }

  /**
   * Whether that peer has been suspected for a while, no follower hears it, and it is down or
   * unusually silent.
   */
  public boolean hasFailed(NodeId peer) {
    return suspected.getOrDefault(peer, 0L) >= LASTING_NANOS && !isInDoubt(peer)
        && !layers.election().isHeardByFollower(peer)
        && (isDown(peer) || pauses.containsKey(peer) && pauses.get(peer).isUnusual(now()));
  }

  private long now() {
    return layers.context().clock().nanos();
  }
}
