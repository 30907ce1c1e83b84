package io.synod.host.replica;

import io.synod.api.model.NodeId;
import io.synod.host.directory.Copy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The other replicas of a group that one of them has had to do with. */
final class PeerReplicas {
  private final NodeId self;
  private final List<PeerReplica> peers = new ArrayList<>();

  PeerReplicas(NodeId self) {
    this.self = self;
  }

  /** Empty for this replica, which would always seem absent, and for a passive acceptor. */
  Optional<PeerReplica> named(NodeId id) {
    for (int i = 0; i < peers.size(); i++) {
      if (peers.get(i).id().equals(id)) {
        return Optional.of(peers.get(i));
      }
    }
    return id.equals(self) ? Optional.empty() : Copy.named(id).map(this::add);
  }

  PeerReplica at(NodeId host, long number) {
    for (int i = 0; i < peers.size(); i++) {
      if (peers.get(i).copy().number() == number && peers.get(i).copy().host().equals(host)) {
        return peers.get(i);
      }
    }
    return add(new Copy(number, host, Copy.ANY_STORE));
  }

  private PeerReplica add(Copy copy) {
    PeerReplica peer = new PeerReplica(copy.id(), copy);
    peers.add(peer);
    return peer;
  }

  /** By index, because the node may write to a new peer meanwhile. */
  void forEach(Consumer<PeerReplica> action) {
    for (int i = 0; i < peers.size(); i++) {
      action.accept(peers.get(i));
    }
  }

  boolean any(Predicate<PeerReplica> test) {
    for (int i = 0; i < peers.size(); i++) {
      if (test.test(peers.get(i))) {
        return true;
      }
    }
    return false;
  }

  void retain(Predicate<NodeId> ids) {
    peers.removeIf(peer -> !ids.test(peer.id()));
  }
}
