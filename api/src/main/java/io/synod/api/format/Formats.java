package io.synod.api.format;

import io.synod.api.model.NodeId;
import java.util.function.BiPredicate;

/** What one node may write and send. Loop thread only. */
public interface Formats {
  /**
   * Whether the log has the level of that feature, so that no member may go back to a release
   * without it. After a restart this is false until the log is applied again, and at an auxiliary
   * it is always false. So whatever was written must be read without asking.
   */
  boolean logHas(Feature feature);

  /**
   * Whether that peer is known to read the messages of that feature. An earlier release closes the
   * connection when it gets one. This needs no quorum: a call may ask the peer, and one that
   * follows after a round trip has the answer.
   */
  boolean peerReads(NodeId peer, Feature feature);

  /** Whether that peer has said that it lacks the feature. Asks it as {@link #peerReads} does. */
  default boolean peerLacks(NodeId peer, Feature feature) {
    return !peerReads(peer, feature);
  }

  /** For code that runs without a log, such as atomic registers or a single layer. */
  static Formats ofPeers(BiPredicate<NodeId, Feature> reads) {
    return new Formats() {
      @Override
      public boolean logHas(Feature feature) {
        return false;
      }

      @Override
      public boolean peerReads(NodeId peer, Feature feature) {
        return reads.test(peer, feature);
      }
    };
  }
}
