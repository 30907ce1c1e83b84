package io.synod.api.host;

import io.synod.api.MayGrow;
import io.synod.api.model.NodeId;
import io.synod.api.replication.StateMachine;

/** A change that the master makes on request. Later releases may add kinds. */
@MayGrow
public sealed interface HostChange {
  /** As {@link Host#create}. */
  record Create(GroupSpec group) implements HostChange {}

  /**
   * Deletes a group and all its data, for good. The change completes when the hosts that answer
   * have stopped their copies. A host that is down or cut off does so when it returns.
   *
   * <p>First the group must apply the command of {@link StateMachine#beforeDeletion}, if it has
   * one. If it rejects the command, the change fails with an IllegalArgumentException. If no copy
   * can be asked, or the command has no outcome in time, it fails with an IllegalStateException,
   * and the command may still be applied. The group stays in both cases. A plan does not ask it.
   *
   * @param force deletes the group without asking it, even if other groups still depend on it
   */
  record Delete(String group, boolean force) implements HostChange {
    /** Without force. */
    public Delete(String group) {
      this(group, false);
    }
  }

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
