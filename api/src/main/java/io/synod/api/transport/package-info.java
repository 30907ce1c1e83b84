/**
 * The interfaces of transports: messages between nodes, connections of clients, and the encoding.
 *
 * <p>May use {@code model}, {@code message}, and the records of {@code storage}. Never a layer.
 */
@Internal(except = {
    ClientReceiver.class, ClientTransport.class, ForwardingTransport.class, MessageCodec.class,
    NameClash.class, PeerAddress.class, Poller.class, Transport.class, TransportException.class
})
package io.synod.api.transport;

import io.synod.api.Internal;
