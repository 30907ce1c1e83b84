package io.synod.transport.local;

import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.transport.PeerAddress;
import java.util.ArrayList;
import java.util.List;

/** The messages that the loop has queued for one peer in this turn. */
final class PeerQueue {
  private final NodeId peer;
  private final int limit;
  private final List<Message> queued = new ArrayList<>();
  private PeerAddress address;
  private String lastRefusal = "";

  PeerQueue(NodeId peer, PeerAddress address, int limit) {
    this.peer = peer;
    this.address = address;
    this.limit = limit;
  }

  NodeId peer() {
    return peer;
  }

  PeerAddress address() {
    return address;
  }

  void moved(PeerAddress to) {
    address = to;
  }

  /**
   * Returns whether this is the first message of the turn. If the queue is full, the message is
   * dropped.
   */
  boolean add(Message message) {
    if (queued.size() < limit) {
      queued.add(message);
    }
    return queued.size() == 1;
  }

  List<Message> queued() {
    return queued;
  }

  /**
   * Whether this refusal differs from the last one; an empty refusal means that the peer accepts
   * messages.
   */
  boolean isNewRefusal(String refusal) {
    boolean changed = !refusal.equals(lastRefusal);
    lastRefusal = refusal;
    return changed && !refusal.isEmpty();
  }
}
