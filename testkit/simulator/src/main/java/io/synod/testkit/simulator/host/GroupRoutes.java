package io.synod.testkit.simulator.host;

import io.synod.api.host.GroupId;
import io.synod.api.model.NodeId;
import io.synod.api.transport.PeerAddress;
import io.synod.testkit.simulator.node.ClientPort;
import io.synod.testkit.simulator.workload.ClientRoutes;
import java.util.List;
import java.util.Optional;

/** The clients of a group know the first hosts. */
record GroupRoutes(HostWorld world, SimulatedGroup target) implements ClientRoutes {
  @Override
  public List<PeerAddress> addresses() {
    return world.firstHosts().stream().map(host -> HostWorld.address(host.name())).toList();
  }

  @Override
  public Optional<ClientPort> port(PeerAddress address) {
    return world.host(NodeId.of(address.host())).running().map(host -> host.clients().port());
  }

  @Override
  public Optional<GroupId> group() {
    return Optional.of(target.id());
  }

  @Override
  public boolean exists() {
    return target.entry().isPresent();
  }
}
