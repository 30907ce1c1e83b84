package io.synod.tools.play;

import io.synod.api.model.Configuration;
import io.synod.api.model.QuorumSystem;
import io.synod.api.plugin.Plugin;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Quorums;
import io.synod.api.plugin.Slot;
import io.synod.runtime.config.NodeConfig;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Changes the configuration of nodes so that they report to the page, and can be disturbed: wraps
 * their storage, their transport and their passive acceptors.
 */
record ObservedNodes(AcceptorBoard board, MessageCounts messages, Disturbances disturbances)
    implements UnaryOperator<NodeConfig> {
  @Override
  public NodeConfig apply(NodeConfig config) {
    Map<Slot, Plugin> modules = new EnumMap<>(config.modules());
    modules.put(Slot.STORAGE, new ObservedStorage(
        config.module(Slot.STORAGE, Plugins.StoragePlugin.class), board, disturbances));
    modules.put(Slot.TRANSPORT, new ObservedTransport(
        config.module(Slot.TRANSPORT, Plugins.TransportPlugin.class), this));
    Map<String, Plugin> passives = new TreeMap<>();
    config.passives().forEach((scheme, plugin) ->
        passives.put(scheme, new ObservedPassive((Plugins.Passive) plugin, this)));
    return new NodeConfig(
        config.node(), config.cluster(), config.members(), config.initialConfiguration(),
        config.listen(), config.data(), config.variant(), config.settings(), modules,
        config.quorums(), passives, config.values(), config.warnings(), config.file());
  }

  static QuorumSystem quorums(NodeConfig config, Configuration configuration) {
    return new Quorums(config::quorum).unchecked(configuration);
  }
}
