/**
 * The first frames of a connection, and the rules by which a node accepts one. The transport
 * {@code netty} and the simulator share them.
 *
 * <p>May use the API only.
 */
@Internal
package io.synod.codec.handshake;

import io.synod.api.Internal;
