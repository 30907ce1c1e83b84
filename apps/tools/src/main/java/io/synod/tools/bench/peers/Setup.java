package io.synod.tools.bench.peers;

import io.synod.tools.load.Deployment;
import java.nio.file.Path;

/**
 * What all compared systems have in common.
 *
 * @param directory for the files of the nodes
 * @param durable whether a majority must have a command on disk before it is answered
 */
public record Setup(int nodes, Path directory, boolean durable, Deployment deployment) {}
