package io.synod.reconfig.change;

import io.synod.api.model.NodeId;
import io.synod.peers.fitness.Handover;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.fitness.ReplicaComparison;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a change of members needs from the rest of the node.
 *
 * @param whySilent says why a node that runs cannot be heard
 */
public record NodeServices(MemberFacts.Source facts, Handover handover,
    ReplicaComparison comparison, Function<NodeId, Optional<String>> whySilent) {}
