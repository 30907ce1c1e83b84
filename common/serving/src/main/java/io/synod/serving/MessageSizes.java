package io.synod.serving;

import io.synod.api.message.ClientMessage;
import io.synod.api.message.Message;

/** Estimates the bytes of a message, for the limit of the loop's queue. */
public final class MessageSizes {
  private MessageSizes() {}

  public static int of(Message message) {
    return clamp(message.payloadBytes());
  }

  public static int of(ClientMessage message) {
    return clamp(message.size());
  }

  private static int clamp(long bytes) {
    return (int) Math.min(Integer.MAX_VALUE / 2, LoopTask.BASE_WEIGHT + bytes);
  }
}
