package io.synod.api.plugin;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Effects;
import io.synod.api.effect.Events;
import io.synod.api.effect.Timers;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import java.util.random.RandomGenerator;

/**
 * What every layer of a node may use.
 *
 * @deprecated Use {@link NodeContext}.
 */
@Deprecated
public record LayerContext(
    NodeId self, Incarnation incarnation, Configuration founders, Effects effects, Clock clock,
    Timers timers, RandomGenerator random, Events events, Settings settings) {
  static LayerContext of(NodeContext node) {
    return new LayerContext(
        node.self(), node.incarnation(), node.initialConfiguration(), node.effects(), node.clock(),
        node.timers(), node.random(), node.log()::info, node.settings());
  }
}
