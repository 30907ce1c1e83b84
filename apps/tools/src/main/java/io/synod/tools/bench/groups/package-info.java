/**
 * {@code synod bench groups}: hosts with many groups. Each part runs in a process of its own.
 *
 * <p>May use {@code scenario}, {@code peers}, the clusters, loads and reports of the tools, and the
 * server.
 */
package io.synod.tools.bench.groups;
