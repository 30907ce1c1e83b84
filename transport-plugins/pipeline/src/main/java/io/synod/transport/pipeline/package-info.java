/**
 * Handlers for Netty that the transport, the disk server and the ports of the server share.
 *
 * <p>Sources use Netty under its own name, and the build relocates it in each jar. So one module
 * cannot pass a type of Netty to another one. This package is the exception, because it is
 * relocated together with Netty.
 *
 * <p>May use Netty and {@code security} only.
 */
@Internal
package io.synod.transport.pipeline;

import io.synod.api.Internal;
