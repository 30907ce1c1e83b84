package io.synod.peers.retransmission;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Links;
import io.synod.api.model.NodeId;
import java.util.Map;
import java.util.TreeMap;

/** The peers that have got one request, so that none gets a copy while the first is under way. */
public final class AskedPeers {
  private final Links links;
  private final Clock clock;
  private final Map<NodeId, Long> sentNanos = new TreeMap<>();

  /** No peer has got the request yet. */
  public AskedPeers(Links links, Clock clock) {
    this.links = links;
    this.clock = clock;
  }

  /** Whether the last copy for that peer, or the answer, is under way. */
  public boolean isUnderWay(NodeId peer) {
    Long sent = sentNanos.get(peer);
    return sent != null && links.isUnderWay(peer, sent);
  }

  /** Runs {@code send}, unless the request is under way. */
  public void ask(NodeId peer, Runnable send) {
    if (!isUnderWay(peer)) {
      sentNanos.put(peer, clock.nanos());
      send.run();
    }
  }
}
