package io.synod.testkit.decorator;

import io.synod.api.effect.Effects;
import io.synod.api.effect.Links;
import io.synod.api.effect.PluginServices;
import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;

/** Forwards all effects of a node. Subclasses override some of them. */
public abstract class ForwardingEffects implements Effects {
  protected final Effects inner;

  /** Forwards to {@code inner}. */
  protected ForwardingEffects(Effects inner) {
    this.inner = inner;
  }

  @Override
  public void persist(DurableRecord record) {
    inner.persist(record);
  }

  @Override
  public void sendAfterSync(NodeId to, Message message) {
    inner.sendAfterSync(to, message);
  }

  @Override
  public void sendNow(NodeId to, Message message) {
    inner.sendNow(to, message);
  }

  @Override
  public void afterSync(Runnable then) {
    inner.afterSync(then);
  }

  @Override
  public PluginServices plugins() {
    return inner.plugins();
  }

  @Override
  public Links links() {
    return inner.links();
  }

  @Override
  public void dropBeforeCheckpoint() {
    inner.dropBeforeCheckpoint();
  }
}
