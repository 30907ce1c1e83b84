package io.synod.testkit.simulator;

import io.synod.api.model.Configuration;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.transport.MessageCodec;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;
import io.synod.testkit.oracle.ViolationReporter;
import java.util.List;
import java.util.function.Function;

/** What all nodes of a simulated cluster have in common. */
record ClusterSpec(
    EventSimulator simulator, Configuration initialConfiguration, List<NodeId> ids,
    NodeProcess.Factory processes,
    MessageCodec codec, Settings settings, Observer observer, ViolationReporter reporter,
    Function<NodeRun, CheckedStateMachine> machines, SimulatedMaster master,
    SimulatedPassiveAcceptors passives) {}
