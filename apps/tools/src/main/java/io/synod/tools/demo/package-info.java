/**
 * The command {@code demo}: runs a cluster with clients and faults in one process, and checks the
 * results.
 *
 * <p>May use {@code scenario}, {@code cluster}, {@code workload} and {@code report}, the libraries,
 * the server and the testkit. Never another command of the tools.
 */
package io.synod.tools.demo;
