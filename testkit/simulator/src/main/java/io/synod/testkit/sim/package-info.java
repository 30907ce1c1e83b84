/**
 * The deprecated names of types in {@link io.synod.testkit.simulator}.
 *
 * <p>May use the simulator and {@code oracle}. Nothing new belongs here.
 */
@Internal(exceptDeprecated = {"FaultKind", "SimulatedCluster", "SimulationReport"})
package io.synod.testkit.sim;

import io.synod.api.Internal;
