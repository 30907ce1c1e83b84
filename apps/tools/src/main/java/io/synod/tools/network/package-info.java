/**
 * The network between the servers, which can be cut and slowed down. It consists of network
 * namespaces or of proxies.
 *
 * <p>May use {@code testkit.cluster} and {@code server.cli}, but no command of the tools.
 */
package io.synod.tools.network;
