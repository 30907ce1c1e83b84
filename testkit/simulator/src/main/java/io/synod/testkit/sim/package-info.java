/** The deprecated names of types in {@link io.synod.testkit.simulator}. */
@Internal(exceptDeprecated = {"FaultKind", "SimulatedCluster", "SimulationReport"})
package io.synod.testkit.sim;

import io.synod.api.Internal;
