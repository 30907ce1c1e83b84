package io.synod.api.host;

import io.synod.api.MayGrow;
import io.synod.api.model.NodeId;

/** A change that the master makes on request. Later releases may add kinds. */
@MayGrow
public sealed interface HostChange {
  /** As {@link Host#create}. */
  record Create(GroupSpec group) implements HostChange {}

  /**
   * Deletes a group and all its data, for good. The change completes when the hosts that answer
   * have stopped their copies. A host that is down or cut off does so when it returns.
   */
  record Delete(String group) implements HostChange {}

  /**
   * Makes a new copy at one host, and then removes that at another. With the same host twice, it
   * replaces a damaged copy. The master no longer moves this group to balance the hosts.
   */
  record Move(String group, NodeId from, NodeId to) implements HostChange {}

  /** Moves all copies away from a host, also from one that is down, and puts no new ones there. */
  record Drain(NodeId host) implements HostChange {}

  /** Lets a drained host have copies again. */
  record Resume(NodeId host) implements HostChange {}

  /** Forgets a host that is drained and stopped. It joins again if it is started. */
  record Remove(NodeId host) implements HostChange {}
}
