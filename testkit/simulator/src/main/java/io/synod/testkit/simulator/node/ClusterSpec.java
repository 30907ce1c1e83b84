package io.synod.testkit.simulator.node;

import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.MessageCodec;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.ViolationReporter;
import io.synod.testkit.simulator.NodeProcess;
import io.synod.testkit.simulator.machine.CheckedStateMachine;
import io.synod.testkit.simulator.passive.SimulatedPassiveAcceptors;
import io.synod.testkit.simulator.world.EventSimulator;
import java.util.List;
import java.util.function.Function;

/** What all nodes of a simulated cluster have in common. */
public record ClusterSpec(
    EventSimulator simulator, Configuration initialConfiguration, List<NodeId> ids,
    NodeProcess.Factory processes,
    MessageCodec codec, Settings settings, Observer observer, ViolationReporter reporter,
    Function<NodeRun, CheckedStateMachine> machines, SimulatedMaster master,
    SimulatedPassiveAcceptors passives) {}
