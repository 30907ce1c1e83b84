package io.synod.runtime.node.io;

import io.synod.api.model.ClusterId;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeObserver.LeaderChange;
import io.synod.api.plugin.Slot;
import io.synod.api.transport.NameClash;
import io.synod.api.transport.PeerAddress;
import io.synod.api.transport.Transport;
import io.synod.codec.ClusterLabel;
import io.synod.node.peers.PeerNetwork;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.node.monitor.Measurements;
import io.synod.runtime.wiring.AssembledNode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Tells the transport of a node what its core knows about the peers. Loop thread only. */
public final class TransportNetwork implements PeerNetwork {
  private static final String RECONNECT_MAX = "synod.transport.reconnect-max";

  private final Transport transport;
  private final ClusterLabel label;
  private final NodeConfig config;
  private final boolean hosted;
  private final Measurements measurements;
  private final Predicate<NodeId> running;
  private Map<NodeId, PeerAddress> addresses;
  private boolean listening;

  /** The addresses of the configuration file are used until the log names others. */
  public TransportNetwork(AssembledNode node, NodeConfig config, boolean hosted,
      Measurements measurements, Predicate<NodeId> running) {
    this.running = running;
    this.transport = node.transport();
    this.label = node.label();
    this.config = config;
    this.hosted = hosted;
    this.addresses = config.members();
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
  public void label(ClusterId id) {
    label.set(id);
  }

  @Override
  public boolean keepsStrangersOut() {
    return hosted;
  }

  @Override
  public Duration timeToBeCalled() {
    return hosted ? Duration.ZERO : timeToBeCalled(config);
  }

  /** The same for a single node with this configuration. */
  public static Duration timeToBeCalled(NodeConfig config) {
    return longestPause(config).plus(PeerNetwork.timeToBeCalledBy(config.settings()));
  }

  /** How long the transport may wait before it calls a lost peer again. */
  public static Duration longestPause(NodeConfig config) {
    return ofTransport(config, RECONNECT_MAX);
  }

  /** After how long a silence the transport closes a connection; zero if it does not say. */
  public static Duration idleTimeout(NodeConfig config) {
    return ofTransport(config, "synod.transport.idle-timeout");
  }

  private static Duration ofTransport(NodeConfig config, String key) {
    return config.modules().get(Slot.TRANSPORT).settings().stream()
        .filter(setting -> setting.key().equals(key)).map(config::get)
        .filter(Duration.class::isInstance).map(Duration.class::cast).findFirst()
        .orElse(Duration.ZERO);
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
  public Optional<NameClash> nameClash(NodeId peer) {
    return transport.nameClash(peer);
  }

  @Override
  public void leaderChanged(NodeId leader, LeaderChange reason) {
    measurements.tell(observer -> observer.leaderChanged(leader, reason));
  }
}
