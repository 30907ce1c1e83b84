/**
 * Round-based consensus over the register: the interface of this layer, and a base for its modules.
 *
 * <p>May use {@code model}, {@code event}, {@code register} and {@code reconfig}. Never the layers
 * above it.
 */
package io.synod.api.consensus;
