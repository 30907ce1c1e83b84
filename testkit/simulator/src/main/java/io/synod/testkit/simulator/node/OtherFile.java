package io.synod.testkit.simulator.node;

import io.synod.api.plugin.Settings;
import io.synod.testkit.simulator.NodeProcess;
import java.util.Optional;

/**
 * The configuration file of one node.
 *
 * @param quorum the quorum system that it names for era 0, if that is another one
 * @param refused whether a store that has recorded its settings must refuse the start
 */
public record OtherFile(
    NodeProcess.Factory processes, Settings settings, Optional<String> quorum, boolean refused) {}
