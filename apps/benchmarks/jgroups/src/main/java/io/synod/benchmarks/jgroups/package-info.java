/** jgroups-raft for {@code synod bench --peers}. */
package io.synod.benchmarks.jgroups;
