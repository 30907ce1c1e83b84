package io.synod.commands.node;

import io.synod.api.model.Authority;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Slot;
import io.synod.api.plugin.VariantNames;
import io.synod.reconfig.rules.NodeTraits;
import io.synod.reconfig.rules.QuorumTraits;
import io.synod.runtime.config.Variant;
import io.synod.runtime.config.VariantTarget;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What the plugins of a variant say about themselves, for commands that choose the members of a
 * cluster. A plugin that is missing has no property; the check of the configuration names it.
 *
 * @param keys the keys of the variant, and those that override them
 */
public record VariantPlugins(Map<String, String> keys) {
  public static VariantPlugins of(Variant variant) {
    return new VariantPlugins(variant.defaults());
  }

  /** With further keys, which replace those of the variant. */
  public VariantPlugins with(Map<String, String> overrides) {
    Map<String, String> all = new TreeMap<>(keys);
    all.putAll(overrides);
    return new VariantPlugins(all);
  }

  /** Whether a separate group keeps the configurations. */
  public boolean hasMaster() {
    return plugin(Slot.RECONFIG) instanceof Plugins.Reconfig reconfig
        && reconfig.authority().equals(Optional.of(Authority.MASTER));
  }

  public boolean expectsAuxiliaries() {
    return quorumsHave(QuorumSystem::expectsAuxiliaries);
  }

  public boolean countsCrashes() {
    return quorumsHave(QuorumSystem::expectsLostVotes);
  }

  /** Whether the service goes on by taking the vote from a member that fails. */
  public boolean failsOver() {
    return expectsAuxiliaries() || hasMaster() && quorumsHave(QuorumTraits::readsOne);
  }

  public boolean hasFixedLeader() {
    return plugin(Slot.ELECTION) instanceof Plugins.Election election
        && NodeTraits.of(Map.of(Slot.ELECTION, election), VariantTarget.settings(election, keys))
            .fixedLeader().isPresent();
  }

  /** Whether a node that ends has forgotten everything. */
  public boolean forgets() {
    return plugin(Slot.STORAGE) instanceof Plugins.StoragePlugin storage && !storage.durable();
  }

  /** Whether nodes on different machines can reach each other. */
  public boolean usesNetwork() {
    return plugin(Slot.TRANSPORT) instanceof Plugins.TransportPlugin transport
        && transport.remote();
  }

  private boolean quorumsHave(Predicate<QuorumSystem> property) {
    String spec = keys.get(Slot.QUORUM.key());
    return plugin(Slot.QUORUM) instanceof Plugins.Quorum quorum && QuorumTraits.holds(
        members -> quorum.create(members, spec.contains(":") ? Quorums.settings(quorum, spec)
            : VariantTarget.settings(quorum, keys)), spec, property);
  }

  private Plugin plugin(Slot slot) {
    return ConfigurationLoader.catalog().options(slot)
        .get(Quorums.name(VariantNames.plugin(slot, keys.get(slot.key()))));
  }
}
