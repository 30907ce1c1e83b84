/**
 * The interfaces of transports: messages between nodes, connections of clients, and the encoding.
 *
 * <p>May use {@code model}, {@code message}, and the records of {@code storage}. Never a layer.
 */
package io.synod.api.transport;
