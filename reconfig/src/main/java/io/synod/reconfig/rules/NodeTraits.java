package io.synod.reconfig.rules;

import io.synod.api.model.Authority;
import io.synod.api.model.Configuration;
import io.synod.api.model.ConsensusMode;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.plugin.Settings;
import io.synod.api.plugin.Slot;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the rules must know about the plugins and settings of a node. No era changes these.
 *
 * @param fixedLeader the only node that may lead, if the election has one
 * @param needsLease as {@link Plugins.Election#needsLease}
 * @param stable whether the register keeps its votes in a crash
 * @param durable whether the storage survives the end of the process
 * @param firstAuthority who decides the next era, unless an era names that
 * @param automatic the failovers that the leader begins without a command
 * @param mode as {@link Plugins.Consensus#mode}
 * @param names the chosen plugins, only for the text of refusals
 */
public record NodeTraits(
    Optional<NodeId> fixedLeader, boolean needsLease, boolean stable, boolean durable,
    Authority firstAuthority, List<Failover> automatic, Optional<ConsensusMode> mode,
    Map<Slot, String> names) {

  /** A slot that is missing counts as if it had the plugin of {@code multi-paxos}. */
  public static NodeTraits of(Map<Slot, ? extends Plugin> chosen, Settings settings) {
    Optional<Plugins.Election> election = in(chosen, Slot.ELECTION, Plugins.Election.class);
    boolean stable = in(chosen, Slot.REGISTER, Plugins.Register.class)
        .map(Plugins.Register::stable).orElse(true);
    Map<Slot, String> names = new EnumMap<>(Slot.class);
    chosen.forEach((slot, plugin) -> names.put(slot, plugin.name()));
    return new NodeTraits(
        election.filter(plugin -> plugin.validate(settings).isEmpty())
            .flatMap(plugin -> plugin.fixedLeader(settings)),
        election.filter(Plugins.Election::needsLease).isPresent(), stable,
        in(chosen, Slot.STORAGE, Plugins.StoragePlugin.class)
            .map(Plugins.StoragePlugin::durable).orElse(stable),
        in(chosen, Slot.RECONFIG, Plugins.Reconfig.class)
            .flatMap(Plugins.Reconfig::authority).orElse(Authority.LOG),
        Stream.of(Failover.values()).filter(way -> way.timeoutNanos(settings) > 0).toList(),
        in(chosen, Slot.CONSENSUS, Plugins.Consensus.class).map(Plugins.Consensus::mode)
            .orElse(Optional.of(ConsensusMode.FAST)),
        names);
  }

  private static <P> Optional<P> in(Map<Slot, ? extends Plugin> chosen, Slot slot, Class<P> type) {
    return Optional.ofNullable(chosen.get(slot)).filter(type::isInstance).map(type::cast);
  }

  /** With what the running layers show, because a decorator may not pass on a declaration. */
  public NodeTraits running(ProtocolStack layers) {
    boolean byLog = layers.configurations().decidedByLog(layers.context().initialConfiguration());
    return new NodeTraits(fixedLeader, needsLease, layers.stable(), layers.durable(),
        byLog ? Authority.LOG : Authority.MASTER, automatic, mode, names);
  }

  /** Whether a master decides the era after one with that configuration. */
  public boolean hasMaster(Configuration configuration) {
    return configuration.authority().orElse(firstAuthority) == Authority.MASTER;
  }

  /**
   * Whether a leader runs phase 1 only when it takes office. A plugin without modes is taken to do
   * so: if it does not, its stalled commands show that, whereas a false "stopped" invites a repair
   * that loses data.
   */
  boolean readsOnce(Configuration configuration) {
    return mode.map(usual -> configuration.mode().orElse(usual) == ConsensusMode.FAST).orElse(true);
  }

  /** If the named leader has left the cluster, the first member that may lead takes its place. */
  Optional<NodeId> fixedLeader(Configuration configuration) {
    return fixedLeader.flatMap(named -> Stream.concat(Stream.of(named),
        configuration.ids().stream()).filter(configuration::mayLead).findFirst());
  }

  /** The line of a file that chooses the plugin of that slot. */
  String line(Slot slot) {
    return names.containsKey(slot) ? slot.key() + " = " + names.get(slot) : slot.key();
  }
}
