package io.synod.node;

import io.synod.api.effect.Effects;
import io.synod.api.effect.Links;
import io.synod.api.effect.PluginServices;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import io.synod.node.plugin.PluginHost;
import io.synod.peers.liveness.LinkWatch;

/** Ignores everything: there is no network, and the inspected store must not change. */
public final class NoEffects implements Effects {
  private final PluginHost plugins = new PluginHost();
  private final LinkWatch links = new LinkWatch();

  @Override
  public void persist(DurableRecord record) {}

  @Override
  public void sendAfterSync(NodeId to, Message message) {}

  @Override
  public void sendNow(NodeId to, Message message) {}

  @Override
  public void afterSync(Runnable then) {}

  @Override
  public Links links() {
    return links;
  }

  @Override
  public PluginServices plugins() {
    return plugins;
  }

  @Override
  public void dropBeforeCheckpoint() {}
}
