/**
 * The time of the log: the time of each entry, this node's estimate between entries and after a
 * restart, the comparison of clocks, and the deadlines of the state machine.
 *
 * <p>May use {@code replication}, and no other part of the node.
 */
@Internal
package io.synod.node.time;

import io.synod.api.Internal;
