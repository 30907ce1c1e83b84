package io.synod.api.message;

import io.synod.api.model.ClusterId;

/**
 * A message with the id of its sender's cluster; log format 4. The codec of a node adds the label,
 * and the codec of the receiver removes it if it has the same id. So a transport sees this kind
 * only between nodes that do not know the same id, and passes it on like any other.
 */
public record Labeled(ClusterId cluster, Message message) implements Message {
  /** What a node with that id transmits. Hosts name their cluster in heartbeats instead. */
  public static Message sentBy(ClusterId sender, Message message) {
    return sender.isKnown() && !(message instanceof HostMessage)
        ? new Labeled(sender, message) : message;
  }

  /** What a node with that id gets: it has a label exactly if the sender's id is not the same. */
  public static Message receivedBy(ClusterId receiver, Message transmitted) {
    if (transmitted instanceof Labeled labeled) {
      return labeled.cluster.equals(receiver) ? labeled.message : labeled;
    }
    return receiver.isKnown() && !(transmitted instanceof HostMessage)
        ? new Labeled(ClusterId.NONE, transmitted) : transmitted;
  }

  /** The message without its label, if it has one. */
  public static Message contentOf(Message message) {
    return message instanceof Labeled labeled ? labeled.message : message;
  }

  @Override
  public long payloadBytes() {
    return message.payloadBytes();
  }
}
