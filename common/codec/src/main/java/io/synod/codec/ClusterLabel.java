package io.synod.codec;

import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.transport.MessageCodec;
import io.synod.api.transport.Transport;

/** The cluster id that the codecs of one node put on its messages. Thread-safe. */
public final class ClusterLabel {
  private volatile ClusterId id = ClusterId.NONE;

  public void set(ClusterId known) {
    id = known;
  }

  /** A new codec, which follows this label. */
  public MessageCodec codec() {
    return new KryoCodec(() -> id);
  }

  /**
   * A receiver for the queue of the node. The node may learn its id while a message waits there,
   * and would then take one without a label for one with that id.
   */
  public Transport.PeerReceiver before(Transport.PeerReceiver queue) {
    return new Transport.PeerReceiver() {
      @Override
      public void onMessage(NodeId from, Message message) {
        queue.onMessage(from, id.isKnown() || message instanceof Labeled ? message
            : new Labeled(ClusterId.NONE, message));
      }

      @Override
      public void onBytes(NodeId from) {
        queue.onBytes(from);
      }

      @Override
      public void onDown(NodeId peer) {
        queue.onDown(peer);
      }
    };
  }
}
