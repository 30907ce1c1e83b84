package io.synod.runtime.node.loop;

import io.synod.api.message.ClientMessage;
import io.synod.api.message.Message;
import io.synod.serving.LoopTask;

/** Estimates the bytes of a message, for the limit of the loop's queue. */
public final class MessageSizes {
  private MessageSizes() {}

  static int of(Message message) {
    return clamp(message.payloadBytes());
  }

  public static int of(ClientMessage message) {
    return clamp(message.size());
  }

  private static int clamp(long bytes) {
    return (int) Math.min(Integer.MAX_VALUE / 2, LoopTask.BASE_WEIGHT + bytes);
  }
}
