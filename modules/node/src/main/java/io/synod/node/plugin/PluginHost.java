package io.synod.node.plugin;

import io.synod.api.effect.EventLog;
import io.synod.api.effect.PluginMessages;
import io.synod.api.effect.PluginRecords;
import io.synod.api.effect.PluginServices;
import io.synod.api.format.Formats;
import io.synod.api.message.PluginMessage;
import io.synod.api.model.Invariant;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.storage.DurableRecord;
import java.util.function.IntConsumer;

/**
 * The messages and records of the plugins of one node, from a start to a crash. Plugins find it in
 * their effects while the layers are created; the node drives it. Loop thread only.
 */
public final class PluginHost implements PluginServices {
  private final PluginMailbox mailbox = new PluginMailbox();
  private final PluginStore store = new PluginStore();

  /** The host in the effects of a node, which must have one. */
  public static PluginHost of(NodeContext context) {
    if (context.effects().plugins() instanceof PluginHost host) {
      return host;
    }
    throw Invariant.broken("%s of %s has no host for plugins", context.effects(), context.self());
  }

  @Override
  public PluginMessages messages(String plugin, PluginMessages.Receiver receiver) {
    return mailbox.open(PluginServices.checkedName(plugin), receiver);
  }

  @Override
  public PluginRecords records(String plugin) {
    return store.open(PluginServices.checkedName(plugin));
  }

  /** Replays one record of the journal, in order. */
  public void recover(DurableRecord record) {
    if (record instanceof DurableRecord.PluginRecord stored) {
      store.apply(stored);
    }
  }

  /** As the other method, for a test in which all nodes run this release; it gets the warnings. */
  public void start(NodeContext context, EventLog log) {
    mailbox.start(context, log, Formats.ofPeers((peer, feature) -> true));
    store.start(context.effects(), bytes -> {});
  }

  /**
   * All records are replayed: plugins may send and store from now on.
   *
   * @param written is told by how many bytes each change makes the journal grow
   */
  public void start(NodeContext context, Formats formats, IntConsumer written) {
    mailbox.start(context, context.log(), formats);
    store.start(context.effects(), written);
  }

  /** Passes a message to its plugin. */
  public void onMessage(NodeId from, PluginMessage message) {
    mailbox.onMessage(from, message);
  }

  /** That peer has said which formats it reads. */
  public void formatKnown(NodeId peer) {
    mailbox.release(peer);
  }

  /** A checkpoint was persisted, so older records may be deleted: writes all values again. */
  public void checkpointed() {
    store.rewrite();
  }
}
