/**
 * Many groups in one process: a host, the groups that it runs, and the changes to both.
 *
 * <p>May use {@code model}, {@code node} and {@code transport}.
 */
@Internal(except = {
    CopyMove.class, GroupId.class, GroupInfo.class, GroupPlacement.class, GroupPlan.class,
    GroupSpec.class, GroupStatus.class, Host.class, HostChange.class, HostInfo.class, KeyHash.class,
    Overview.class, ReplicaName.class
})
package io.synod.api.host;

import io.synod.api.Internal;
