/**
 * jgroups-raft for {@code synod bench --peers}.
 *
 * <p>May use JGroups, the API, {@code tools.bench} and {@code testkit.cluster}. The tools find this
 * package only as a service.
 */
package io.synod.benchmarks.jgroups;
