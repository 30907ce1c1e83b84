package io.synod.api.host;

import io.synod.api.Internal;
import io.synod.api.MayGrow;
import io.synod.api.model.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Where the master wants a group.
 *
 * <p>Later releases may add components.
 *
 * @param variant its name, followed by the plugins and quorums in which the group differs from
 *     it, as in {@code vertical-paxos+majority}
 * @param hosts those that should have a copy, the oldest copy first, so that the new ones of a move
 *     are last; an auxiliary counts as one
 * @param leaving those whose copy is removed when the move has ended; until then they serve
 * @param preferredLeader one of {@code hosts}, which leads while it is up and healthy
 * @param moving whether a move or a {@link HostChange.Configure} is not complete yet
 * @param restarting the host whose replica is the next to restart with other keys; send it no new
 *     requests if another host serves
 * @param placement internal: who chooses {@code hosts}
 */
@MayGrow
public record GroupInfo(
    GroupId id, String variant, List<NodeId> hosts, List<NodeId> leaving, NodeId preferredLeader,
    boolean moving, Optional<NodeId> restarting, @Internal GroupPlacement placement) {
  /**
   * Copies the lists.
   *
   * @hidden
   */
  @Internal
  public GroupInfo {
    hosts = List.copyOf(hosts);
    leaving = List.copyOf(leaving);
  }

  /** With {@link GroupPlacement#AUTOMATIC}. */
  public GroupInfo(GroupId id, String variant, List<NodeId> hosts, List<NodeId> leaving,
      NodeId preferredLeader, boolean moving, Optional<NodeId> restarting) {
    this(id, variant, hosts, leaving, preferredLeader, moving, restarting,
        GroupPlacement.AUTOMATIC);
  }

  /** The same with no replica that restarts. */
  public GroupInfo(GroupId id, String variant, List<NodeId> hosts, List<NodeId> leaving,
      NodeId preferredLeader, boolean moving) {
    this(id, variant, hosts, leaving, preferredLeader, moving, Optional.empty());
  }

  /** Whether that host has a replica, also one that is leaving. */
  public boolean isAt(NodeId host) {
    return hosts.contains(host) || leaving.contains(host);
  }
}
