/**
 * The basic value types of Paxos: ballots, instances, eras, configurations, values, votes and the
 * 1c. All are immutable, and refuse invalid values.
 *
 * <p>May use the JDK, and no other package below {@code api}.
 */
@Internal(except = {
    Authority.class, Ballot.class, ClusterId.class, Configuration.class, ConsensusMode.class,
    Era.class, ForwardingQuorumSystem.class, Incarnation.class, InstanceId.class,
    IntersectionCheck.class, Invariant.class, KnownConfigurations.class, LogPoint.class,
    Member.class, NodeId.class, Phase1c.class, QuorumSystem.class, Reconfigure.class, Release.class,
    Role.class, StoreMark.class, StoreStart.class, Value.class, Vote.class
})
package io.synod.api.model;

import io.synod.api.Internal;
