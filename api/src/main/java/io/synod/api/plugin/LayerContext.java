package io.synod.api.plugin;

import io.synod.api.effect.Clock;
import io.synod.api.effect.Effects;
import io.synod.api.effect.Events;
import io.synod.api.effect.Links;
import io.synod.api.effect.PluginServices;
import io.synod.api.effect.Timers;
import io.synod.api.message.Message;
import io.synod.api.model.Configuration;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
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
        node.self(), node.incarnation(), node.initialConfiguration(),
        new OnlyEffects(node.effects()), node.clock(), node.timers(), node.random(),
        node.log()::info, node.settings());
  }

  /** Hides a method {@code send} that an implementation has for another purpose. */
  private record OnlyEffects(Effects effects) implements Effects {
    @Override
    public void persist(DurableRecord record) {
      effects.persist(record);
    }

    @Override
    public void sendAfterSync(NodeId to, Message message) {
      effects.sendAfterSync(to, message);
    }

    @Override
    public void sendNow(NodeId to, Message message) {
      effects.sendNow(to, message);
    }

    @Override
    public void afterSync(Runnable then) {
      effects.afterSync(then);
    }

    @Override
    public PluginServices plugins() {
      return effects.plugins();
    }

    @Override
    public Links links() {
      return effects.links();
    }

    @Override
    public void dropBeforeCheckpoint() {
      effects.dropBeforeCheckpoint();
    }
  }
}
