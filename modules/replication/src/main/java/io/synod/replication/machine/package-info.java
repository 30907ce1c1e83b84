/**
 * The way from the loop to the code of the user, and back. The loop never calls that code. It
 * queues a {@code Call} in {@code MachineCalls}, and a {@code MachineRunner} makes the calls on the
 * state machine's thread.
 *
 * <p>May use {@code log} and {@code limits}, and no other part of the replica.
 */
@Internal
package io.synod.replication.machine;

import io.synod.api.Internal;
