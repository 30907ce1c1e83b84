/**
 * Simulates complete clusters: the same node classes as in production, with one scheduler, virtual
 * time, a simulated network and simulated disks, all determined by one seed. A run uses one thread;
 * runs share nothing.
 */
@Internal(except = {
    Alteration.class, FaultKind.class, MessageChange.class, NodeInputs.class, NodeParts.class,
    NodeProcess.class, PassiveAcceptorDriver.class, Scenario.class, SimulatedCluster.class,
    Simulation.class, SimulationReport.class, TestedMachine.class, Variant.class, Variants.class
})
package io.synod.testkit.simulator;

import io.synod.api.Internal;
