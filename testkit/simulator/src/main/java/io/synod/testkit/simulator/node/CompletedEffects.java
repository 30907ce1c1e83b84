package io.synod.testkit.simulator.node;

import io.synod.api.effect.Effects;
import io.synod.api.effect.Links;
import io.synod.api.effect.PluginServices;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.node.LayerPlugins;
import io.synod.node.plugin.PluginHost;
import io.synod.peers.liveness.LinkWatch;
import io.synod.testkit.decorator.ForwardingEffects;

/** A wrapper in a test may hide tables that a node needs. The node then gets empty ones. */
public final class CompletedEffects extends ForwardingEffects {
  private final Links links;
  private final PluginServices plugins;

  private CompletedEffects(Effects wrapped) {
    super(wrapped);
    links = wrapped.links() instanceof LinkWatch ? wrapped.links() : new LinkWatch();
    plugins = wrapped.plugins() instanceof PluginHost ? wrapped.plugins() : new PluginHost();
  }

  public static NodeContext in(NodeContext node) {
    return new NodeContext(node.self(), node.incarnation(), node.initialConfiguration(),
        new CompletedEffects(node.effects()), node.clock(), node.timers(), node.random(),
        node.log(), node.settings());
  }

  /** For the node above these layers; they keep the wrapper. */
  static ProtocolStack in(ProtocolStack layers) {
    return LayerPlugins.seenWith(layers, in(layers.context()), layers.election());
  }

  @Override
  public Links links() {
    return links;
  }

  @Override
  public PluginServices plugins() {
    return plugins;
  }
}
