package io.synod.api.host;

import io.synod.api.MayGrow;

/**
 * Who decides which hosts have the replicas of a group. The placement service stores it with the
 * group. With each kind, a host that has lost its disk gets its replica again, unless another host
 * has taken it. Later releases may add kinds.
 */
@MayGrow
public enum GroupPlacement {
  /**
   * The placement service. It replaces the replicas of hosts that are lost or drained. It also
   * moves them for balance, unless the group is pinned: see {@link HostChange.Unpin}.
   */
  AUTOMATIC,

  /**
   * The application, with {@link HostChange.AddReplica}, {@link HostChange.RemoveReplica} and
   * {@link HostChange.Move}. No other host gets a replica, even if one is lost or drained.
   */
  MANUAL,

  /**
   * Each host has a replica, up to {@value GroupSpec#MAX_COPIES}. The group grows when a host
   * joins, and shrinks when one is drained, as before its removal. A host that is only down keeps
   * its replica. Needs quorums that fit any number of replicas, and no auxiliary replica or site.
   */
  EVERY_HOST
}
