/**
 * The replicated state machine over total order broadcast. {@code Replica} joins its parts,
 * {@code SnapshotPolicy} takes snapshots, and {@code WaitingCallers} passes each result to its
 * caller. The parts, from the lowest:
 * <ul>
 * <li>{@code log} has the entries, and {@code limits} the settings.
 * <li>{@code machine} queues the calls of the state machine, and limits their backlog.
 * <li>{@code session} makes each command take effect exactly once.
 * <li>{@code apply} applies decided entries.
 * <li>{@code read} answers queries, and {@code verify} compares the replicas.
 * </ul>
 *
 * <p>May use its sub-packages, the API, {@code retransmission} and {@code legacy}. It knows the
 * layers below it through the API only.
 */
@Internal
package io.synod.replication;

import io.synod.api.Internal;
