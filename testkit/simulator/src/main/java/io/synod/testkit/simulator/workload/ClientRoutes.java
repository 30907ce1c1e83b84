package io.synod.testkit.simulator.workload;

import io.synod.api.host.GroupId;
import io.synod.api.transport.PeerAddress;
import io.synod.testkit.simulator.node.ClientPort;
import io.synod.testkit.simulator.node.SimulatedNode;
import java.util.List;
import java.util.Optional;

/** How the clients of a workload reach their cluster, or their group at hosts. */
public interface ClientRoutes {
  /** Those that a client is given. */
  List<PeerAddress> addresses();

  /** Empty if nothing listens there now. */
  Optional<ClientPort> port(PeerAddress address);

  default Optional<GroupId> group() {
    return Optional.empty();
  }

  /** False once the group is deleted. */
  default boolean exists() {
    return true;
  }

  /** To single nodes. */
  static ClientRoutes to(List<SimulatedNode> nodes) {
    return new ClientRoutes() {
      @Override
      public List<PeerAddress> addresses() {
        return nodes.stream().map(node -> new PeerAddress(node.id().name(), 1)).toList();
      }

      @Override
      public Optional<ClientPort> port(PeerAddress address) {
        return nodes.stream().filter(node -> node.id().name().equals(address.host())).findFirst()
            .flatMap(SimulatedNode::clientPort);
      }
    };
  }
}
