package io.synod.api.plugin;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.effect.Snapshots;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.model.Configuration;
import io.synod.api.model.QuorumSystem;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.RoundBasedRegister;
import io.synod.api.replication.StateMachine;
import java.util.function.Function;

/**
 * The selected layers of one node, already connected to each other.
 *
 * @param stable whether the register's votes survive a restart; otherwise a restarted node only
 *     learns
 * @param durable whether the storage survives the end of the process; otherwise an empty store
 *     after a restart is normal
 * @param quorums returns the quorum system of a configuration; refuses one that does not
 *     intersect
 */
public record ProtocolStack(
    NodeContext context, boolean stable, boolean durable,
    Function<Configuration, QuorumSystem> quorums,
    ConfigurationSource configurations, LocalAcceptor acceptor, RoundBasedRegister register,
    RoundBasedConsensus consensus, WeakLeaderElection election, TotalOrderBroadcast broadcast,
    StateMachine machine, Snapshots snapshots) {}
