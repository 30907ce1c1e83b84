/**
 * The base for a transport of one's own: see {@link
 * io.synod.transport.framed.FramedTransportPlugin}.
 *
 * <p>May use the API, Netty, {@code security} and the transport {@code netty}, to which it shows
 * each connection of a plugin as a channel.
 */
@Internal(except = {FrameConnection.class, FramedTransportPlugin.class})
package io.synod.transport.framed;

import io.synod.api.Internal;
