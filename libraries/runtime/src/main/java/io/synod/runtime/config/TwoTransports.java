package io.synod.runtime.config;

import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.NameClash;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Poller;
import io.synod.api.transport.Transport;
import io.synod.api.transport.Transport.PeerReceiver;
import io.synod.api.transport.TransportException;
import java.util.Map;
import java.util.Optional;

/**
 * The transport of a node during a change from one transport to another. Each node listens at its
 * address in the configuration with its first transport only. A sender does not know which one that
 * is, so it gives each message to both, and only one of them reaches the peer.
 */
record TwoTransports(Transport first, Transport second) implements Transport {

  /** The loop can wait for only one of them. The second uses its own threads. */
  @Override
  public Optional<Poller> poller() {
    return first.poller();
  }

  @Override
  public void start(PeerReceiver peers, ClientReceiver clients) throws TransportException {
    try {
      first.start(peers, clients);
      second.start(peers, clients);
    } catch (TransportException | RuntimeException e) {
      close();
      throw e;
    }
  }

  @Override
  public void peers(Map<NodeId, PeerAddress> addresses) {
    first.peers(addresses);
    second.peers(addresses);
  }

  @Override
  public void listenToAll(boolean all) {
    first.listenToAll(all);
    second.listenToAll(all);
  }

  @Override
  public void send(NodeId to, Message message) {
    first.send(to, message);
    second.send(to, message);
  }

  @Override
  public void sendAhead(NodeId to, Message message) {
    first.sendAhead(to, message);
    second.sendAhead(to, message);
  }

  @Override
  public void flush() {
    first.flush();
    second.flush();
  }

  /** It is normal that one of them cannot reach the peer. */
  @Override
  public Optional<String> incompatibility(NodeId peer) {
    return first.incompatibility(peer).filter(why -> second.incompatibility(peer).isPresent());
  }

  @Override
  public Optional<NameClash> nameClash(NodeId peer) {
    return first.nameClash(peer).filter(clash -> second.incompatibility(peer).isPresent());
  }

  @Override
  public PeerAddress listening() {
    return first.listening();
  }

  @Override
  public void close() {
    try (first) {
      second.close();
    }
  }
}
