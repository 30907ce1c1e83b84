package io.synod.testkit.simulator;

import io.synod.api.effect.Snapshots;
import io.synod.api.plugin.NodeContext;
import io.synod.api.reconfig.CompareAndSetRegister;
import io.synod.api.replication.StateMachine;
import io.synod.testkit.oracle.NodeRun;
import io.synod.testkit.oracle.Observer;

/** What one run of a node is created from. */
public record NodeInputs(
    NodeRun run, NodeContext context, Snapshots snapshots, StateMachine machine,
    Observer observer, CompareAndSetRegister master, PassiveAcceptorDriver passives) {}
