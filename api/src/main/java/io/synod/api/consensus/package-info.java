/**
 * Round-based consensus over the register: the interface of this layer.
 *
 * <p>May use {@code model} and {@code event}. Never the layers above it.
 */
package io.synod.api.consensus;
