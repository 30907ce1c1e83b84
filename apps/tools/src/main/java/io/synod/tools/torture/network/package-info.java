/**
 * The network between the servers, which can be cut and slowed down. It consists of network
 * namespaces or of proxies.
 *
 * <p>May use {@code testkit.cluster} and {@code server.cli}, but no other part of {@code torture}.
 */
package io.synod.tools.torture.network;
