package io.synod.node.peers;

import io.synod.api.message.ReconfigMessage;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.register.PassiveAcceptors;
import io.synod.reconfig.change.ActiveConfiguration;
import java.util.Map;
import java.util.Optional;

/**
 * The other members as this node sees them.
 *
 * @param eras which era is active, and who knows it
 * @param notices what members report about themselves
 * @param connected whom this node talks to
 * @param suspicions who seems to have failed
 * @param disks who has space for commands
 * @param absent for whom passive acceptors keep no more votes
 */
public record Peers(
    ActiveConfiguration eras, Notices notices, ConnectedPeers connected, Suspicions suspicions,
    MemberDisks disks, AbsentProcesses absent) {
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

  public static Peers of(ProtocolStack layers, PeerNetwork network, OwnSpace space,
      PassiveAcceptors passives, Questions node) {
    Notices notices = new Notices(
        layers.context(), node::notice, layers.configurations()::activeConfiguration);
    ActiveConfiguration eras = new ActiveConfiguration(layers.context(), layers.configurations(),
        layers.broadcast(), node::seenStores, notices::withoutVote, network::reach, passives);
    Suspicions suspicions = new Suspicions(layers);
    ConnectedPeers connected = new ConnectedPeers(layers, eras, network, suspicions, node);
    return new Peers(
        eras, notices, connected, suspicions, new MemberDisks(layers, notices, connected, space),
        new AbsentProcesses(layers, eras));
  }
}
