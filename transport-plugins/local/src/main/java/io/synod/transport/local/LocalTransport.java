package io.synod.transport.local;

import io.synod.api.message.ClientMessage;
import io.synod.api.message.Labeled;
import io.synod.api.message.Message;
import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Transport;
import io.synod.api.transport.TransportException;
import java.net.BindException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/**
 * The node side of the transport {@code local}. {@link #flush} calls the receivers of the peers
 * directly, on the sender's loop: they only enqueue. Senders hold a shared lock, and
 * {@link #close} holds it exclusively, so that nothing is delivered after {@code close}. A receiver
 * must therefore not call {@code close}.
 */
final class LocalTransport implements Transport {
  private final Plugins.LocalEndpoint endpoint;
  private final Supplier<ClusterId> cluster;
  private final Plugins.Log log;
  private final LocalNetwork network;
  private final int queueLimit;
  private final ReadWriteLock lock = new ReentrantReadWriteLock();
  private final Set<LocalConnection> connections = ConcurrentHashMap.newKeySet();
  private final Map<NodeId, PeerQueue> outboxes = new LinkedHashMap<>();
  private final List<PeerQueue> dirty = new ArrayList<>();
  private volatile Set<NodeId> known = Set.of();
  private volatile boolean listensToAll;
  private volatile PeerAddress listening;
  private volatile boolean open;
  private PeerReceiver peers;
  private ClientReceiver clients;

  LocalTransport(Plugins.LocalEndpoint endpoint, Supplier<ClusterId> cluster, Settings settings,
      Plugins.Log log, LocalNetwork network) {
    this.endpoint = endpoint;
    this.cluster = cluster;
    this.log = log;
    this.network = network;
    this.queueLimit = settings.get(LocalTransportPlugin.QUEUE);
    this.listening = endpoint.listen();
  }

  @Override
  public void start(PeerReceiver peers, ClientReceiver clients) throws TransportException {
    this.peers = peers;
    this.clients = clients;
    listening = network.bind(endpoint.listen(), this).orElseThrow(() -> new TransportException(
        "node " + endpoint.self() + " cannot listen at " + endpoint.listen()
            + ": another node of this process does; give it another address",
        new BindException("address taken within this process")));
    open = true;
  }

  @Override
  public void peers(Map<NodeId, PeerAddress> addresses) {
    outboxes.keySet().retainAll(addresses.keySet());
    addresses.forEach((id, address) -> {
      if (!id.equals(endpoint.self())) {
        outboxes.computeIfAbsent(id, i -> new PeerQueue(i, address, queueLimit)).moved(address);
      }
    });
    known = Set.copyOf(outboxes.keySet());
  }

  @Override
  public void listenToAll(boolean all) {
    listensToAll = all;
  }

  @Override
  public void send(NodeId to, Message message) {
    PeerQueue queue = outboxes.get(to);
    if (queue != null && queue.add(message)) {
      dirty.add(queue);
    }
  }

  @Override
  public void flush() {
    for (PeerQueue queue : dirty) {
      deliver(queue);
      queue.queued().clear();
    }
    dirty.clear();
  }

  private void deliver(PeerQueue queue) {
    LocalTransport target = network.at(queue.address());
    if (target == null || !open || !outboxes.containsKey(queue.peer())) {
      return;
    }
    String refusal = refusal(queue, target);
    if (refusal.isEmpty()) {
      target.take(endpoint.self(), cluster.get(), queue.queued());
    }
    if (queue.isNewRefusal(refusal)) {
      log.warn("node " + endpoint.self() + " is refused at " + queue.address() + ": " + refusal);
      target.log.warn("node " + target.endpoint.self() + " refuses "
          + endpoint.self() + ": " + refusal);
    }
  }

  private String refusal(PeerQueue queue, LocalTransport target) {
    if (!target.endpoint.cluster().equals(endpoint.cluster())) {
      return otherCluster(target.endpoint.cluster(), endpoint.cluster());
    }
    if (!target.endpoint.self().equals(queue.peer())) {
      return target.endpoint.self() + " listens there, not " + queue.peer();
    }
    if (!target.listensToAll && !target.known.contains(endpoint.self())) {
      return endpoint.self() + " is not a peer of " + target.endpoint.self();
    }
    return "";
  }

  private static String otherCluster(String here, String there) {
    return "it belongs to cluster '" + here + "', the caller to cluster '" + there + "'";
  }

  private void take(NodeId from, ClusterId theirs, List<Message> messages) {
    lock.readLock().lock();
    try {
      for (int i = 0; open && i < messages.size(); i++) {
        peers.onMessage(
            from, Labeled.receivedBy(cluster.get(), Labeled.sentBy(theirs, messages.get(i))));
      }
    } finally {
      lock.readLock().unlock();
    }
  }

  /** Why clients of that cluster are refused; empty if they are accepted. */
  String refusesClient(String cluster) {
    if (cluster.equals(endpoint.cluster())) {
      return "";
    }
    String refusal = otherCluster(endpoint.cluster(), cluster);
    log.warn("node " + endpoint.self() + " refuses a client: " + refusal);
    return refusal;
  }

  void joined(LocalConnection connection) {
    connections.add(connection);
    if (!open) {
      connection.close();
    }
  }

  void take(ClientReceiver.ClientLink client, ClientMessage message) {
    lock.readLock().lock();
    try {
      if (open) {
        clients.onClientMessage(client, message);
      }
    } finally {
      lock.readLock().unlock();
    }
  }

  void left(LocalConnection connection) {
    connections.remove(connection);
    lock.readLock().lock();
    try {
      if (open) {
        clients.onClientClosed(connection.nodeEnd());
      }
    } finally {
      lock.readLock().unlock();
    }
  }

  @Override
  public PeerAddress listening() {
    return listening;
  }

  @Override
  public void close() {
    network.release(listening, this);
    connections.forEach(LocalConnection::close);
    lock.writeLock().lock();
    try {
      open = false;
    } finally {
      lock.writeLock().unlock();
    }
    // A client that connected in the meantime has either seen that the transport is closed, or is
    // closed here.
    connections.forEach(LocalConnection::close);
  }
}
