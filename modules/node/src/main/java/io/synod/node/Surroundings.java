package io.synod.node;

import io.synod.api.register.PassiveAcceptors;
import io.synod.api.replication.Limits;
import io.synod.node.finding.Concerns;
import io.synod.node.peers.OwnSpace;
import io.synod.node.peers.PeerNetwork;
import io.synod.node.settings.NodeSettings;
import java.util.Optional;
import java.util.OptionalInt;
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
 * @param hostsLevel for a replica in a host: the level of the cluster when it starts
 */
public record Surroundings(
    PeerNetwork network, OwnSpace space, PassiveAcceptors passives, Optional<NodeSettings> settings,
    SortedMap<String, String> equalAtFounders, Function<Limits, Optional<String>> refusedLimits,
    Consumer<Concerns> concerns, OptionalInt hostsLevel) {
  /** For a node that has nothing but its layers. */
  public static Surroundings none() {
    return new Surroundings(PeerNetwork.BY_ID, OwnSpace.ENOUGH, PassiveAcceptors.NONE,
        Optional.empty(), new TreeMap<>(), limits -> Optional.empty(), concerns -> {},
        OptionalInt.empty());
  }

  public Surroundings with(PeerNetwork other) {
    return new Surroundings(
        other, space, passives, settings, equalAtFounders, refusedLimits, concerns, hostsLevel);
  }

  public Surroundings with(OwnSpace other) {
    return new Surroundings(
        network, other, passives, settings, equalAtFounders, refusedLimits, concerns, hostsLevel);
  }

  public Surroundings with(PassiveAcceptors other) {
    return new Surroundings(
        network, space, other, settings, equalAtFounders, refusedLimits, concerns, hostsLevel);
  }

  public Surroundings with(NodeSettings own) {
    return new Surroundings(network, space, passives, Optional.of(own), equalAtFounders,
        refusedLimits, concerns, hostsLevel);
  }

  public Surroundings inHostsAt(int level) {
    return new Surroundings(network, space, passives, settings, equalAtFounders, refusedLimits,
        concerns, OptionalInt.of(level));
  }
}
