package io.synod.node;

import io.synod.api.broadcast.JournaledLog;
import io.synod.api.membership.DiskState;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.register.PassiveAcceptors;
import io.synod.api.transport.PeerAddress;
import io.synod.node.finding.Concerns;
import io.synod.node.peers.OwnSpace;
import io.synod.node.peers.PeerNetwork;
import io.synod.replication.machine.MachineRunner;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The surroundings of a node, which a test can change while the node runs. */
final class FakeProcess implements PeerNetwork, OwnSpace {
  final Map<NodeId, String> incompatible = new TreeMap<>();
  Map<NodeId, PeerAddress> addresses = Map.of();
  DiskState disk = DiskState.GOOD;
  long roomForLog = Long.MAX_VALUE;
  Optional<String> heap = Optional.empty();
  PassiveAcceptors passives = PassiveAcceptors.NONE;
  Concerns concerns;

  NodeCore core(ProtocolStack layers) {
    return new NodeCore(layers, new Surroundings(this, this, passives, Optional.empty(),
        new TreeMap<>(), limits -> Optional.empty(), given -> concerns = given,
        Optional.empty(), MachineRunner.AT_ONCE, JournaledLog.NONE));
  }

  @Override
  public void reach(Map<NodeId, PeerAddress> known) {
    addresses = known;
  }

  @Override
  public Optional<String> incompatibility(NodeId id) {
    return Optional.ofNullable(incompatible.get(id));
  }

  @Override
  public DiskState disk() {
    return disk;
  }

  @Override
  public boolean takeForLog(long bytes, boolean isAfterGap) {
    boolean fits = bytes <= roomForLog && !(isAfterGap && disk == DiskState.FULL);
    roomForLog -= fits ? bytes : 0;
    return fits;
  }

  @Override
  public Optional<String> fullHeap() {
    return heap;
  }
}
