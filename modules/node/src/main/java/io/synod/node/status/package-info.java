/**
 * What a node reports about itself: its status, and why the service makes no progress.
 *
 * <p>May use all other parts of the node, {@code replication}, {@code reconfig} and
 * {@code retransmission}. None of these uses it.
 */
@Internal
package io.synod.node.status;

import io.synod.api.Internal;
