/**
 * The round-based register, and the acceptors that it uses: the interfaces of the lowest layer.
 *
 * <p>May use {@code model}, the messages, events and records of the layer, and what a plugin is
 * given. Never the layers above it.
 */
@Internal(except = {
    ForwardingAcceptor.class, ForwardingRegister.class, LocalAcceptor.class, PassiveAcceptors.class,
    Phase1Outcome.class, RoundBasedRegister.class, ShippedAcceptor.class
})
package io.synod.api.register;

import io.synod.api.Internal;
