package io.synod.api.transport;

import io.synod.api.message.ClientMessage;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSession;

/** Receives the messages of clients at a node; called on threads of the transport. */
public interface ClientReceiver {
  /**
   * A message of a client; must not block. Answers are sent with {@code client}, from any thread.
   */
  void onClientMessage(ClientLink client, ClientMessage message);

  /** The client has disconnected; no more messages of it will follow. */
  void onClientClosed(ClientLink client);

  /**
   * Whether the node with this id is a member now; must not block. The certificate of another
   * node serves as that of a client only while this is true.
   */
  default boolean isMember(String node) {
    return false;
  }

  /** One end of a connection between a client and a node. */
  interface ClientLink {
    /**
     * Sends messages in order; drops them if the connection is closed. Never blocks; any thread.
     * Closes the connection if too many bytes are waiting already because the other side does not
     * read.
     */
    void send(ClientMessage message);

    /**
     * As {@link #send} for each of these messages. A transport may send them together. The caller
     * may change the list afterwards.
     */
    default void sendAll(List<ClientMessage> messages) {
      messages.forEach(this::send);
    }

    /**
     * The size of the messages that were sent here and that the other side has not received yet, in
     * bytes.
     */
    long waiting();

    /**
     * The session of this connection after its handshake; empty without TLS. A node takes the role
     * of the client from it, and closes a link without one if it requires TLS. A decorator must
     * forward it.
     */
    default Optional<SSLSession> tlsSession() {
      return Optional.empty();
    }

    /** Closes this connection only. */
    void close();
  }
}
