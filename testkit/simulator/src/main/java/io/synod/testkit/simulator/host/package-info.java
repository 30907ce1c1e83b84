/**
 * Simulates hosts with many groups and a real master. {@code HostCluster} is the subject. A {@code
 * SimulatedHost} with its {@code HostDisk} outlasts crashes; {@code RunningHost} and {@code
 * RunningReplica} do what the runtime does for one start. Each {@code SimulatedGroup} has the
 * oracles and clients of a whole cluster of nodes.
 *
 * <p>May use all other parts of the simulator, the algorithms and the oracles.
 */
@Internal
package io.synod.testkit.simulator.host;

import io.synod.api.Internal;
