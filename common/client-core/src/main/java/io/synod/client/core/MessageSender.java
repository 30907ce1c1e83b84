package io.synod.client.core;

import io.synod.api.message.ClientMessage;

/** Sends messages to the connected node; never blocks. */
interface MessageSender {
  void send(ClientMessage message);
}
