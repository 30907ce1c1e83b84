/**
 * The round-based register, and the acceptors that it uses: the interfaces of the lowest layer.
 *
 * <p>May use {@code model}, and the messages, events and records of the layer. Never the layers
 * above it.
 */
package io.synod.api.register;
