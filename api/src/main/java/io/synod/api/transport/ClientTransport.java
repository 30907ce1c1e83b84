package io.synod.api.transport;

import io.synod.api.message.ClientMessage;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The client's side of a transport: connects to nodes. Any thread; never blocks. {@link Transport}
 * lists the rules for both sides.
 */
public interface ClientTransport extends AutoCloseable {
  /**
   * Connects to a node; fails if the node cannot be reached or refuses the connection (wrong
   * cluster name or version). The listener is called on threads of the transport.
   */
  CompletionStage<ClientReceiver.ClientLink> connect(PeerAddress node, Listener listener);

  @Override
  void close();

  /** Receives the node's answers. */
  interface Listener {
    /** An answer, in order. */
    void onMessage(ClientMessage message);

    /** Answers that have arrived together, in order. The listener may keep the list. */
    default void onMessages(List<ClientMessage> messages) {
      messages.forEach(this::onMessage);
    }

    /** A part of a large answer has arrived. Called a few times a second until it is complete. */
    default void onPart() {}

    /**
     * The connection lives: bytes of the node have arrived, such as a heartbeat, or bytes that had
     * to wait have left. Called at most a few times a second. Without these calls, a client gives
     * up a request that needs longer than its time-outs to reach the node.
     */
    default void onAlive() {}

    /** The connection is closed; no more messages will follow. */
    void onClosed();
  }
}
