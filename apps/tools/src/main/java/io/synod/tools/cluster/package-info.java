/**
 * Clusters for the tools and the integration tests: {@code LocalCluster} in this process, and
 * {@code ProcessCluster} with a process for each node. {@code Wiring} adds TLS and distance.
 *
 * <p>May use {@code io.synod.testkit.cluster}, the libraries and the server, but no single tool.
 */
package io.synod.tools.cluster;
