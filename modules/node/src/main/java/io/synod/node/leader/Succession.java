package io.synod.node.leader;

import io.synod.api.election.WeakLeaderElection;
import io.synod.api.membership.DiskState;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.ProtocolStack;
import io.synod.node.peers.Peers;
import io.synod.node.plugin.PluginHost;
import io.synod.reconfig.change.ActiveConfiguration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Passes leadership on: to a preferred member, by request, or because this node stops. Loop thread
 * only.
 */
public final class Succession {
  private final NodeId self;
  private final WeakLeaderElection election;
  private final PreferredLeader preferred;
  private final ActiveConfiguration tracker;

  /**
   * Nothing happens before {@link #start}.
   *
   * @param mayLead whether the store of this node allows it to lead
   * @param busy whether a change of the leader would disturb work that is under way
   */
  public Succession(ProtocolStack layers, PluginHost plugins, Peers peers, BooleanSupplier mayLead,
      BooleanSupplier busy) {
    this.self = layers.context().self();
    this.election = layers.election();
    this.tracker = peers.eras();
    PreferredLeader.Conditions conditions = new PreferredLeader.Conditions(
        id -> (!id.equals(self) || mayLead.getAsBoolean())
            && peers.disks().of(id) == DiskState.GOOD, busy);
    this.preferred = new PreferredLeader(layers.context(), layers.configurations(),
        layers.quorums(), election, layers.broadcast(), plugins, peers.detector(), conditions);
  }

  public void start() {
    preferred.start();
  }

  public void onLeader(NodeId leader) {
    preferred.onLeader(leader);
  }

  /** In a host: call it in each round in which the leader may change. */
  public void follow(HostPreference host) {
    preferred.follow(host);
  }

  /** The node that this one follows. */
  public Optional<NodeId> leader() {
    return election.leader();
  }

  /** Asks for that member as the leader. */
  public void prefer(NodeId successor) {
    election.transferTo(successor);
  }

  /**
   * This node is about to stop, so the others must not elect it. If it leads, the best preferred
   * member takes over, or else the candidate with the longest log.
   *
   * @return whether this node led and has a successor
   */
  public boolean leave() {
    Optional<NodeId> successor = preferred.bestOf(election.candidates())
        .or(() -> election.candidates().stream().max(Comparator.comparing(tracker::decided)));
    if (successor.isEmpty()) {
      return false;
    }
    boolean led = election.leader().equals(Optional.of(self));
    if (led) {
      election.transferTo(successor.get());
    }
    election.eligible(false);
    return led;
  }

  /** Whether no other node leads yet, and one can. */
  public boolean awaitsSuccessor() {
    return election.leader().filter(id -> !id.equals(self)).isEmpty()
        && !election.candidates().isEmpty();
  }
}
