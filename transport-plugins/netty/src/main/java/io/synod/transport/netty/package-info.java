/**
 * Transport over TCP. Each node opens a connection to each of its peers and only sends over it. It
 * receives over the connections that the peers have opened. Clients use the same port.
 *
 * <pre>
 * dialling side --- Hello ----------------&gt; listening side
 *               &lt;-- Answer: accepted, or the reason why not --
 *               --- frames and pings -----&gt;
 *               &lt;-- pings; to a client also frames --
 * </pre>
 *
 * <p>A frame is a length of four bytes, followed by that many bytes. A frame of length 0 is a ping.
 * Each side sends one regularly, so that the other side notices when it is gone.
 *
 * <p>May use the API, Netty and {@code pipeline}, {@code security}, and {@code legacy} for the old
 * handshake.
 */
@Internal
package io.synod.transport.netty;

import io.synod.api.Internal;
