/**
 * jgroups-raft for {@code synod bench --peers}.
 *
 * <p>May use JGroups, the API, and {@code bench} and the clusters of the tools. Nothing uses this
 * package: it has a process and a class path of its own.
 */
package io.synod.benchmarks.jgroups;
