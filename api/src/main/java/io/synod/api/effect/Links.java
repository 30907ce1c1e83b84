package io.synod.api.effect;

import io.synod.api.model.NodeId;
import java.util.OptionalLong;

/**
 * What a node knows about the messages between itself and its peers. On a slow link a large message
 * takes longer than any time-out, and everything else waits behind it. The answers are estimates,
 * on which safety must not depend. Loop thread only; never blocks.
 */
public interface Links {
  /** Knows nothing, so only time-outs count. */
  Links UNKNOWN = new Links() {
    @Override
    public boolean isUnderWay(NodeId peer, long sentNanos) {
      return false;
    }

    @Override
    public OptionalLong sinceLastBytes(NodeId peer) {
      return OptionalLong.empty();
    }
  };

  /**
   * Whether a message that was sent to the peer at that time of {@link Clock#nanos}, or its answer,
   * may still be on a living connection. If so, do not repeat it, and ask again later. A call may
   * send a small message.
   */
  boolean isUnderWay(NodeId peer, long sentNanos);

  /**
   * The nanoseconds since a part of an incomplete message of the peer has arrived, which shows that
   * the peer is alive. Empty if that has not happened.
   */
  OptionalLong sinceLastBytes(NodeId peer);
}
