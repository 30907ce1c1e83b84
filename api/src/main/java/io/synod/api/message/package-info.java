/**
 * All messages between processes: one sealed family of records per layer.
 *
 * <p>May use {@code model}, and the values that messages carry, such as the outcomes of
 * {@code replication} and {@code membership}. Never the interface of a layer.
 */
package io.synod.api.message;
