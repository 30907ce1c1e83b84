package io.synod.runtime.host;

import io.synod.api.message.ClientMessage;
import io.synod.api.transport.ClientReceiver;
import io.synod.api.transport.ClientReceiver.ClientLink;

/** Receives the messages of clients at a host. */
final class HostClients implements ClientReceiver {
  HostClients(HostProcess host) {}

  @Override
  public void onClientMessage(ClientLink client, ClientMessage message) {
    client.close();
  }

  @Override
  public void onClientClosed(ClientLink client) {}
}
