package io.synod.client.core;

import io.synod.api.transport.PeerAddress;

/** Starts connection attempts. The result of {@code attempt} is reported with its number. */
interface Connector {
  void connect(PeerAddress node, long attempt);
}
