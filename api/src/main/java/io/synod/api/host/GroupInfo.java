package io.synod.api.host;

import io.synod.api.MayGrow;
import io.synod.api.model.NodeId;
import java.util.List;

/**
 * Where the master wants a group.
 *
 * <p>Later releases may add components.
 *
 * @param hosts those that should have a copy, the oldest copy first, so that the new ones of a move
 *     are last; an auxiliary counts as one
 * @param leaving those whose copy is removed when the move has ended; until then they serve
 * @param preferredLeader one of {@code hosts}, which leads while it is up
 */
@MayGrow
public record GroupInfo(
    GroupId id, String variant, List<NodeId> hosts, List<NodeId> leaving, NodeId preferredLeader,
    boolean moving) {
  /** Copies the lists. */
  public GroupInfo {
    hosts = List.copyOf(hosts);
    leaving = List.copyOf(leaving);
  }
}
