package io.synod.api.effect;

import io.synod.api.message.Message;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;

/**
 * All output of an algorithm: messages and journal records. Loop thread only; never blocks and
 * never throws because of I/O: a failed write stops the node.
 *
 * <p>The order of the calls says what must be on disk before a message leaves. One class of the
 * runtime and one class of the simulator implement this interface and obey that order.
 */
public interface Effects {
  /**
   * Appends a record to the journal. One force writes it together with other waiting records (group
   * commit).
   */
  void persist(DurableRecord record);

  /**
   * Sends the message after everything persisted before this call is forced. A message to this node
   * itself is delivered through the loop like any other. Best effort: the message may be lost.
   */
  void sendAfterSync(NodeId to, Message message);

  /**
   * Sends at the end of this turn, without waiting for the disk: for messages that promise nothing
   * about durable data.
   */
  void sendNow(NodeId to, Message message);

  /** Runs {@code then} on the loop after everything persisted before is forced. */
  void afterSync(Runnable then);

  /**
   * Everything before the last persisted checkpoint may be deleted, because a snapshot contains it.
   * The checkpoint is already forced when this is called.
   */
  void dropBeforeCheckpoint();

  /**
   * The messages and records of plugins; always the same object. A class that wraps effects must
   * forward this method.
   */
  default PluginServices plugins() {
    return PluginServices.UNAVAILABLE;
  }

  /** What is under way; always the same object. A class that wraps effects must forward this. */
  default Links links() {
    return Links.UNKNOWN;
  }

  /** @deprecated Use {@link #sendAfterSync}. */
  @Deprecated
  default void send(NodeId to, Message message) {
    sendAfterSync(to, message);
  }

  /** @deprecated Use {@link #afterSync}. */
  @Deprecated
  default void whenDurable(Runnable then) {
    afterSync(then);
  }
}
