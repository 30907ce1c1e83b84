package io.synod.api.message;

import io.synod.api.MayGrow;
import io.synod.api.model.NodeId;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Messages of the weak leader election (Deconstructing Paxos, figures 17 and 28), and of leases on
 * leadership (Lampson).
 *
 * <p>Later releases may add kinds.
 */
@MayGrow
public sealed interface ElectionMessage extends Message {
  /** The epochs of all processes, as far as the sender knows them. */
  default Map<NodeId, Long> epochs() {
    return Map.of();
  }

  /**
   * Asks for leadership for {@code nanos}, measured on the receiver's clock from the receipt on.
   * {@code held} says that the sender already has the lease. The answer repeats {@code number}.
   */
  record RequestLease(long number, long nanos, boolean held) implements ElectionMessage {}

  /** The lease is granted: the sender grants it to no other node for that time. */
  record LeaseGranted(long number) implements ElectionMessage {}

  /** The sender no longer relies on any grant; {@code number} is that of its last request. */
  record LeaseReleased(long number) implements ElectionMessage {}

  /**
   * I-AM-ALIVE: sent periodically, with the known epochs and the process that the sender trusts
   * now. A follower may omit the epochs of acceptors that it does not hear.
   */
  record Alive(Map<NodeId, Long> epochs, Optional<NodeId> trusted) implements ElectionMessage {
    /** Copies the epochs in the order of ids. */
    public Alive {
      epochs = Collections.unmodifiableMap(new TreeMap<>(epochs));
    }
  }

  /** RECOVERED: sent once after a restart; the sender has already increased its own epoch. */
  record Recovered(Map<NodeId, Long> epochs) implements ElectionMessage {
    /** Copies the epochs in the order of ids. */
    public Recovered {
      epochs = Collections.unmodifiableMap(new TreeMap<>(epochs));
    }
  }
}
