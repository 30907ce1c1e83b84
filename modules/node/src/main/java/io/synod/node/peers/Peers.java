package io.synod.node.peers;

import io.synod.api.message.ReconfigMessage;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.register.PassiveAcceptors;
import io.synod.peers.fitness.MemberFacts;
import io.synod.peers.liveness.FailureDetector;
import io.synod.reconfig.change.ActiveConfiguration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The other members as this node sees them.
 *
 * @param eras which era is active, and who knows it
 * @param notices what members report about themselves
 * @param connected whom this node talks to
 * @param detector who is alive
 * @param alarms connects the transport, the election and the register to the detector
 * @param disks who has space for commands
 * @param absent for whom passive acceptors keep no more votes
 * @param addresses where they are called
 */
@SuppressWarnings("deprecation") // ActiveConfiguration is deprecated only for users
public record Peers(
    ActiveConfiguration eras, Notices notices, ConnectedPeers connected, FailureDetector detector,
    AlarmRelay alarms, MemberDisks disks, AbsentProcesses absent, PeerAddresses addresses) {
  /** What the parts of the node above its peers know. The answers change nothing. */
  public interface Questions {
    /** The first store that this node has met under each id. */
    Map<NodeId, Incarnation> seenStores();

    /** What this node reports about itself. */
    ReconfigMessage.Notice notice();

    /** Whether that node must still be asked, also if this one is no member any more. */
    boolean awaits(NodeId id);

    /** Why that node counts as one of another cluster; empty if it does not. */
    Optional<String> whyStranger(NodeId id);
  }

  /** {@code diskOfHost} is what a host knows of the machine of a member. */
  public static Peers of(ProtocolStack layers, FailureDetector detector, PeerNetwork network,
      OwnSpace space, PassiveAcceptors passives, Questions node,
      Function<NodeId, MemberFacts.Disk> diskOfHost) {
    Notices notices = new Notices(
        layers.context(), node::notice, layers.configurations()::activeConfiguration);
    NodeContext context = layers.context();
    ConfigurationSource configurations = layers.configurations();
    PeerAddresses addresses = new PeerAddresses(context, configurations, network, detector);
    ActiveConfiguration eras = new ActiveConfiguration(layers.context(), layers.configurations(),
        layers.broadcast(), node::seenStores, notices::withoutVote, addresses::reach, passives);
    ConnectedPeers connected = new ConnectedPeers(context, configurations, layers.election(),
        layers.broadcast(), eras, network, detector, node);
    AlarmRelay alarms =
        new AlarmRelay(context, detector, configurations, layers.election(), layers.register());
    MemberDisks disks = new MemberDisks(layers, detector, notices, space, diskOfHost);
    AbsentProcesses absent =
        new AbsentProcesses(context.self(), configurations, layers.broadcast(), eras, detector);
    return new Peers(eras, notices, connected, detector, alarms, disks, absent, addresses);
  }
}
