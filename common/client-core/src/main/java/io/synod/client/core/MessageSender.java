package io.synod.client.core;

import io.synod.api.message.ClientMessage;

/** Sends messages to the connected node; never blocks. */
interface MessageSender {
  void send(ClientMessage message);

  /** Sends a request whose caller waits until {@code deadline}, and lets the node know that. */
  void send(ClientMessage request, long deadline, long now);

  /** Commands whose deadlines differ by less than this may share a message. */
  long deadlineGrain();
}
