package io.synod.tools.bench.peers;

import io.synod.tools.load.Deployment;
import io.synod.tools.load.MachineDelays;
import java.nio.file.Path;

/**
 * What all compared systems have in common.
 *
 * @param directory for the files of the nodes
 * @param durable whether a majority must have a command on disk before it is answered
 * @param delays what each state machine runs for a command; the system tells them who leads
 */
public record Setup(
    int nodes, Path directory, boolean durable, Deployment deployment, MachineDelays delays) {}
