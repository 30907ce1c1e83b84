/**
 * Reads that need no log entry: they get an index from the leader, wait until it is applied, and
 * then query the state machine.
 *
 * <p>May use {@code apply} and the parts below it, and {@code retransmission}.
 */
@Internal
package io.synod.replication.read;

import io.synod.api.Internal;
