package io.synod.runtime.node;

import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Transport;
import io.synod.api.transport.Transport.PeerReceiver;
import io.synod.host.replica.HostLink;
import io.synod.host.replica.HostedReplica;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Gives the messages of a replica to its host, once in each turn. The host finds a receiver by its
 * name and delivers what arrives, so there is nothing to bind, to connect or to close.
 */
final class ReplicaTransport implements Transport {
  private static final PeerAddress BY_NAME = new PeerAddress("host", 0);

  private final HostedReplica replica;
  private final HostLink host;
  private final Executor outlet;
  private List<HostLink.Outgoing> queued = new ArrayList<>();

  ReplicaTransport(HostedReplica replica, HostLink host, Executor outlet) {
    this.outlet = outlet;
    this.replica = replica;
    this.host = host;
  }

  @Override
  public void send(NodeId to, Message message) {
    replica.address(to, message).ifPresent(queued::add);
  }

  @Override
  public void flush() {
    if (!queued.isEmpty()) {
      List<HostLink.Outgoing> ofTurn = queued;
      outlet.execute(() -> host.send(ofTurn));
      queued = new ArrayList<>(ofTurn.size());
    }
  }

  @Override
  public Optional<Runnable> prepare(List<NodeId> receivers, List<Message> messages) {
    List<HostLink.Outgoing> later = new ArrayList<>(messages.size());
    for (int i = 0; i < messages.size(); i++) {
      replica.address(receivers.get(i), messages.get(i)).ifPresent(later::add);
    }
    return Optional.of(() -> host.send(later));
  }

  @Override
  public void start(PeerReceiver peers, ClientReceiver clients) {}

  @Override
  public void peers(Map<NodeId, PeerAddress> addresses) {}

  @Override
  public void listenToAll(boolean all) {}

  @Override
  public PeerAddress listening() {
    return BY_NAME;
  }

  @Override
  public void close() {}
}
