/**
 * The servers under test, with their disks, witnesses and master. It also has the plan of a run,
 * which says what is tested.
 *
 * <p>May use {@code network} and {@code machine}, the shared clusters, the server and
 * {@code testkit.servers}. Never the faults or the workload.
 */
package io.synod.tools.torture.cluster;
