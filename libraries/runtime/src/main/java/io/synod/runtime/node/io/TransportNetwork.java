package io.synod.runtime.node.io;

import io.synod.api.model.NodeId;
import io.synod.api.node.NodeObserver.LeaderChange;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Transport;
import io.synod.node.peers.PeerNetwork;
import io.synod.runtime.node.monitor.Measurements;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells the transport of a node what its core knows about the peers. Loop thread only. */
public final class TransportNetwork implements PeerNetwork {
  private final Transport transport;
  private final Measurements measurements;
  private final Predicate<NodeId> running;
  private Map<NodeId, PeerAddress> addresses;
  private boolean listening;

  /** The addresses of the configuration file are used until the log names others. */
  public TransportNetwork(Transport transport, Map<NodeId, PeerAddress> configured,
      Measurements measurements, Predicate<NodeId> running) {
    this.running = running;
    this.transport = transport;
    this.addresses = configured;
    this.measurements = measurements;
  }

  /** The transport has started, and may be given addresses from now on. */
  public void listening() {
    listening = true;
    reach(addresses);
  }

  @Override
  public void reach(Map<NodeId, PeerAddress> known) {
    addresses = known;
    if (listening) {
      transport.peers(known);
    }
  }

  @Override
  public void listenToAll(boolean all) {
    transport.listenToAll(all);
  }

  @Override
  public boolean willAnswer(NodeId id) {
    return running.test(id);
  }

  @Override
  public Optional<String> incompatibility(NodeId id) {
    return transport.incompatibility(id);
  }

  @Override
  public void leaderChanged(NodeId leader, LeaderChange reason) {
    measurements.tell(observer -> observer.leaderChanged(leader, reason));
  }
}
