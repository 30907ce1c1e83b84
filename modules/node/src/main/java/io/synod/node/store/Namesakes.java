package io.synod.node.store;

import io.synod.api.model.NodeId;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.transport.NameClash;
import io.synod.node.peers.PeerNetwork;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the transport knows of two processes with one name, be it that of this node or a peer. */
final class Namesakes {
  private final NodeId self;
  private final ConfigurationSource configurations;
  private final PeerNetwork network;
  /** Each lasts until that peer speaks: the transport forgets it while it tries another address. */
  private final SortedMap<NodeId, String> refusals = new TreeMap<>();

  Namesakes(NodeId self, ConfigurationSource configurations, PeerNetwork network) {
    this.self = self;
    this.configurations = configurations;
    this.network = network;
  }

  void heard(NodeId peer) {
    refusals.remove(peer);
  }

  /** The members that are connected to another process with this node's name, and their words. */
  SortedMap<NodeId, String> refusals() {
    List<NodeId> members = configurations.activeConfiguration().ids();
    refusals.keySet().retainAll(members);
    members.forEach(id -> network.nameClash(id).filter(NameClash.OWN_NAME::equals)
        .ifPresent(clash -> refusals.put(id, clash.seenBy(self, id))));
    return Collections.unmodifiableSortedMap(refusals);
  }

  Optional<String> warning() {
    return configurations.activeConfiguration().ids().stream()
        .flatMap(id -> network.nameClash(id).map(clash -> clash.seenBy(self, id)).stream())
        .findFirst();
  }
}
