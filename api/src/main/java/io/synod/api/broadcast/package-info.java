/**
 * Total order broadcast over consensus and leader election: the interface of this layer, and its
 * batches.
 *
 * <p>May use {@code model}, and the messages, events and records of the layer. Never
 * {@code replication}, which is above it.
 */
@Internal(except = {Batch.class, ForwardingBroadcast.class, TotalOrderBroadcast.class})
package io.synod.api.broadcast;

import io.synod.api.Internal;
