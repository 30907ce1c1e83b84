package io.synod.api.message;

import io.synod.api.MayGrow;

/**
 * A message from one process to another. Each layer has its own sealed family of messages. Records
 * are immutable; byte arrays and values inside them are shared and must not be changed.
 *
 * <p>Later releases may add kinds.
 */
@MayGrow
public sealed interface Message
    permits RegisterMessage, ElectionMessage, BroadcastMessage, ReplicationMessage,
        StoreCheckMessage, ReconfigMessage, AbdMessage, PluginMessage, LinkMessage, HostMessage,
        Labeled {

  /** The bytes of the values, commands or parts of a snapshot in it; 0 if it has none. */
  default long payloadBytes() {
    return 0;
  }
}
