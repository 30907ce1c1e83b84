package io.synod.node;

import io.synod.api.broadcast.JournaledLog;
import io.synod.api.register.PassiveAcceptors;
import io.synod.api.replication.Limits;
import io.synod.node.finding.Concerns;
import io.synod.node.peers.OwnSpace;
import io.synod.node.peers.PeerNetwork;
import io.synod.node.settings.NodeSettings;
import io.synod.replication.machine.MachineRunner;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What the process around a {@link NodeCore} gives it besides the layers.
 *
 * @param settings what the node compares with its store and its peers
 * @param equalAtFounders further settings that the first members must share, by key
 * @param refusedLimits says why this node cannot work with certain limits, and what to do
 * @param concerns adds the problems and warnings of the process to those of the node
 * @param inHost empty for a single node
 * @param journal has the backlog of the state machine that does not fit into memory
 */
public record Surroundings(
    PeerNetwork network, OwnSpace space, PassiveAcceptors passives, Optional<NodeSettings> settings,
    SortedMap<String, String> equalAtFounders, Function<Limits, Optional<String>> refusedLimits,
    Consumer<Concerns> concerns, Optional<InHost> inHost, MachineRunner runner,
    JournaledLog journal) {
  /** For a node that has nothing but its layers. */
  public static Surroundings none() {
    return new Surroundings(PeerNetwork.BY_ID, OwnSpace.ENOUGH, PassiveAcceptors.NONE,
        Optional.empty(), new TreeMap<>(), limits -> Optional.empty(), concerns -> {},
        Optional.empty(), MachineRunner.AT_ONCE, JournaledLog.NONE);
  }

  public Surroundings with(PeerNetwork other) {
    return new Surroundings(other, space, passives, settings, equalAtFounders, refusedLimits,
        concerns, inHost, runner, journal);
  }

  public Surroundings with(OwnSpace other) {
    return new Surroundings(network, other, passives, settings, equalAtFounders, refusedLimits,
        concerns, inHost, runner, journal);
  }

  public Surroundings with(PassiveAcceptors other) {
    return new Surroundings(network, space, other, settings, equalAtFounders, refusedLimits,
        concerns, inHost, runner, journal);
  }

  public Surroundings with(NodeSettings own) {
    return new Surroundings(network, space, passives, Optional.of(own), equalAtFounders,
        refusedLimits, concerns, inHost, runner, journal);
  }

  public Surroundings with(InHost host) {
    return new Surroundings(network, space, passives, settings, equalAtFounders, refusedLimits,
        concerns, Optional.of(host), runner, journal);
  }

  public Surroundings with(MachineRunner other) {
    return new Surroundings(network, space, passives, settings, equalAtFounders, refusedLimits,
        concerns, inHost, other, journal);
  }

  public Surroundings with(JournaledLog own) {
    return new Surroundings(network, space, passives, settings, equalAtFounders, refusedLimits,
        concerns, inHost, runner, own);
  }
}
