package io.synod.api.transport;

import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Forwards all calls to another transport, also those that later releases add.
 * A decorator extends it and overrides some of them. Messages leave through {@link #send},
 * {@link #sendAhead} and {@link #prepare}: override them to see all, or let
 * {@code prepare} return nothing.
 */
public abstract class ForwardingTransport implements Transport {
  /** Receives the calls. */
  protected final Transport inner;

  /** Forwards to {@code inner}. */
  protected ForwardingTransport(Transport inner) {
    this.inner = Objects.requireNonNull(inner, "inner");
  }

  @Override
  public Optional<Poller> poller() {
    return inner.poller();
  }

  @Override
  public void start(PeerReceiver peers, ClientReceiver clients) throws TransportException {
    inner.start(peers, clients);
  }

  @Override
  public void peers(Map<NodeId, PeerAddress> addresses) {
    inner.peers(addresses);
  }

  @Override
  public void listenToAll(boolean all) {
    inner.listenToAll(all);
  }

  @Override
  public void send(NodeId to, Message message) {
    inner.send(to, message);
  }

  @Override
  public void sendAhead(NodeId to, Message message) {
    inner.sendAhead(to, message);
  }

  @Deprecated
  @Override
  public boolean sendAside(NodeId to, Message message) {
    return inner.sendAside(to, message);
  }

  @Override
  public void flush() {
    inner.flush();
  }

  @Override
  public Optional<Runnable> prepare(List<NodeId> receivers, List<Message> messages) {
    return inner.prepare(receivers, messages);
  }

  @Override
  public Optional<String> incompatibility(NodeId peer) {
    return inner.incompatibility(peer);
  }

  @Override
  public Optional<NameClash> nameClash(NodeId peer) {
    return inner.nameClash(peer);
  }

  @Override
  public PeerAddress listening() {
    return inner.listening();
  }

  @Override
  public void close() {
    inner.close();
  }
}
