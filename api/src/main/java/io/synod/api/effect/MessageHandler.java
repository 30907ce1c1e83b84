package io.synod.api.effect;

import io.synod.api.message.Message;
import io.synod.api.model.NodeId;

/** The algorithms of a node, as its event loop calls them. */
public interface MessageHandler {
  /** A message of a peer, or of this node to itself. */
  void onMessage(NodeId from, Message message);

  /** The transport says that the process of that peer has ended, which may be wrong. */
  default void onDown(NodeId peer) {}

  /** All messages that had arrived are handled. */
  void endOfTurn();
}
