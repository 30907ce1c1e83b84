package io.synod.host.replica;

import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.ElectionMessage;
import io.synod.api.message.LinkMessage;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.message.StoreCheckMessage;

/** What a message means for the pace of the replicas that send and receive it. */
enum Urgency {
  /** It is sent from time to time, also if there is nothing to do. */
  ROUTINE,
  /** It belongs to a command or a read. */
  WORK,
  /** It belongs to an election, a copy, a change, or to a plugin: timers matter then. */
  UNUSUAL;

  static Urgency of(Message message) {
    if (message instanceof RegisterMessage || message instanceof BroadcastMessage.Decided) {
      return WORK;
    } else if (message instanceof ReplicationMessage) {
      return message instanceof ReplicationMessage.RequestTime
          || message instanceof ReplicationMessage.TimeReply ? ROUTINE : WORK;
    }
    return message instanceof ElectionMessage.Alive
        || message instanceof BroadcastMessage.NodeProgress
        || message instanceof StoreCheckMessage.LogState
        || message instanceof ReconfigMessage.Notice || message instanceof LinkMessage
        ? ROUTINE : UNUSUAL;
  }
}
