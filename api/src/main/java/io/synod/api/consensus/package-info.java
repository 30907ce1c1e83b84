/**
 * Round-based consensus over the register: the interface of this layer, and a base for its modules.
 *
 * <p>May use {@code model}, {@code event}, {@code register} and {@code reconfig}. Never the layers
 * above it.
 */
@Internal(except = {AbstractConsensus.class, ForwardingConsensus.class, RoundBasedConsensus.class})
package io.synod.api.consensus;

import io.synod.api.Internal;
