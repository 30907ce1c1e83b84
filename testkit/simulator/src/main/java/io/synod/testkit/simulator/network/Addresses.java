package io.synod.testkit.simulator.network;

import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.PeerAddress;
import io.synod.node.peers.PeerNetwork;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Who listens at which address, as the machines of one cluster see it. An address may lead to a
 * machine of another cluster.
 */
public final class Addresses {
  private final Map<PeerAddress, SimulatedTransport> own = new HashMap<>();
  private final Map<PeerAddress, Supplier<SimulatedTransport>> foreign = new HashMap<>();
  private String cluster = "synod";
  private boolean comparesIds = true;
  private Duration timeToBeCalled = Duration.ZERO;

  /** Where the machine of that name listens. */
  public static PeerAddress of(NodeId machine) {
    return new PeerAddress(machine.name(), 1);
  }

  /** The name of the cluster, for processes that start from now on. */
  public void cluster(String name) {
    cluster = name;
  }

  String cluster() {
    return cluster;
  }

  void bind(PeerAddress address, SimulatedTransport listener) {
    own.put(address, listener);
  }

  /** The last process that has listened there; null if there was none. */
  SimulatedTransport listenerAt(PeerAddress address) {
    return foreign.containsKey(address) ? foreign.get(address).get() : own.get(address);
  }

  /** From now on, that address leads to that machine of the other cluster. */
  public void lead(PeerAddress address, Addresses other, NodeId machine) {
    foreign.put(address, () -> other.own.get(of(machine)));
  }

  /** No address leads to another cluster any more. */
  public void separate() {
    foreign.clear();
  }

  /** The handshake of {@code netty} compares clusters and processes; that of others does not. */
  public void compareIds(boolean compare) {
    comparesIds = compare;
  }

  public boolean comparesIds() {
    return comparesIds;
  }

  /** Empty nodes that start from now on listen before they found a cluster, as real ones do. */
  public void listenBeforeFounding(Settings settings) {
    timeToBeCalled = PeerNetwork.timeToBeCalledBy(settings);
  }

  public Duration timeToBeCalled() {
    return timeToBeCalled;
  }
}
