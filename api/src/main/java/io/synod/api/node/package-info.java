/**
 * The interface for programs that embed a node. A {@link io.synod.api.node.Node} takes commands and
 * reads, reports its status, and tells listeners what has changed.
 *
 * <p>May use {@code replication}, {@code membership}, {@code storage} and {@code model}. Never the
 * layers below the state machine.
 */
@Internal(except = {
    ClusterAccess.class, Divergence.class, Health.class, MachineBacklog.class, Node.class,
    NodeListener.class, NodeObserver.class, NodeResources.class, NodeStatus.class, OpenWork.class,
    UpgradeStatus.class
})
package io.synod.api.node;

import io.synod.api.Internal;
