/**
 * Simulates complete clusters: the same node classes as in production, with one scheduler, virtual
 * time, a simulated network and simulated disks, all determined by one seed. A run uses one thread;
 * runs share nothing.
 *
 * <p>This package has what users see: {@link io.synod.testkit.simulator.SimulatedCluster} tests a
 * state machine, and {@link io.synod.testkit.simulator.Simulation} a variant. Its internal parts,
 * from the lowest:
 * <ul>
 * <li>{@code world} is time and chance.
 * <li>{@code disk}, {@code network}, {@code passive}, {@code quorum}, {@code machine} and
 *     {@code layer} are what nodes consist of.
 * <li>{@code node} has the processes.
 * <li>{@code fault} disturbs them, and {@code workload} sends them requests.
 * <li>{@code run} drives every run, and {@code host} adds hosts with many groups as a subject.
 * <li>{@code program} runs typed clients and upgrades beside any subject.
 * </ul>
 *
 * <p>May use its sub-packages, the algorithms, {@code codec}, {@code oracle}, {@code trace}, {@code
 * diagram} and {@code synod-typed}. Never the runtime's threads, sockets or clocks.
 */
@Internal(except = {
    Alteration.class, FaultKind.class, ForwardingProcess.class, MessageChange.class,
    NodeInputs.class, NodeParts.class, NodeProcess.class, PassiveAcceptorDriver.class,
    Scenario.class, SimulatedCluster.class, Simulation.class, SimulationReport.class,
    TestedMachine.class, Variant.class, Variants.class
})
package io.synod.testkit.simulator;

import io.synod.api.Internal;
