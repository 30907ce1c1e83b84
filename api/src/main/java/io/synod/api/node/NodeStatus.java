package io.synod.api.node;

import io.synod.api.MayGrow;
import io.synod.api.model.Ballot;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import java.util.Optional;

/**
 * The state of a node at one moment.
 *
 * <p>Later releases may add components.
 *
 * @param leading whether it leads and may propose
 * @param voting whether its acceptor answers (false while its store is not admitted)
 * @param promised the highest promised ballot
 * @param commands how many commands the state machine has applied since the node started
 * @param firstIndex the first instance whose decision it can still send to a peer that is
 *     behind
 * @param snapshot the last instance of its newest snapshot, or 0
 * @param snapshotProblem why a snapshot that is due does not exist: the last attempt failed, or
 *     has been running for a long time; empty if there is no problem
 * @param pendingCommands commands that were submitted here and are not applied yet
 * @param problem why this node is not ready, and what to do about it: it has no vote, is behind or
 *     has no space for commands, or the service makes no progress, as far as this node can tell
 * @param localProblem whether the problem is one of this node, so that the others may go on: it has
 *     no vote or no space, is behind, or those that it does not reach can be a quorum
 * @param warning why the next failure would do more harm than usual, although the service makes
 *     progress now: new writes are on one disk only, an auxiliary cannot help, or snapshots fail
 * @param logFormat the format of the log, which is the {@linkplain UpgradeStatus level} of the
 *     cluster; an auxiliary has no log, and does not know it
 * @param clusterId equal at all nodes of a cluster; {@link ClusterId#NONE} until the node knows it
 * @param divergence whether the replicas differ; the warning then says where
 * @param backlog what waits for the state machine
 */
@MayGrow
public record NodeStatus(
    NodeId node, Incarnation incarnation, long epoch, Optional<NodeId> leader, boolean leading,
    boolean voting, Ballot promised, Era era, Configuration configuration, InstanceId decided,
    InstanceId applied, long commands, InstanceId firstIndex, InstanceId snapshot,
    Optional<String> snapshotProblem, long pendingCommands, Optional<String> problem,
    boolean localProblem, Optional<String> warning, int logFormat, ClusterId clusterId,
    Divergence divergence, MachineBacklog backlog) {
  /** For a state machine that is idle. */
  public NodeStatus(
      NodeId node, Incarnation incarnation, long epoch, Optional<NodeId> leader, boolean leading,
      boolean voting, Ballot promised, Era era, Configuration configuration, InstanceId decided,
      InstanceId applied, long commands, InstanceId firstIndex, InstanceId snapshot,
      Optional<String> snapshotProblem, long pendingCommands, Optional<String> problem,
      boolean localProblem, Optional<String> warning, int logFormat, ClusterId clusterId,
      Divergence divergence) {
    this(node, incarnation, epoch, leader, leading, voting, promised, era, configuration, decided,
        applied, commands, firstIndex, snapshot, snapshotProblem, pendingCommands, problem,
        localProblem, warning, logFormat, clusterId, divergence, MachineBacklog.NONE);
  }

  /** The status of a node that knows of no divergence. */
  public NodeStatus(
      NodeId node, Incarnation incarnation, long epoch, Optional<NodeId> leader, boolean leading,
      boolean voting, Ballot promised, Era era, Configuration configuration, InstanceId decided,
      InstanceId applied, long commands, InstanceId firstIndex, InstanceId snapshot,
      Optional<String> snapshotProblem, long pendingCommands, Optional<String> problem,
      boolean localProblem, Optional<String> warning, int logFormat, ClusterId clusterId) {
    this(node, incarnation, epoch, leader, leading, voting, promised, era, configuration, decided,
        applied, commands, firstIndex, snapshot, snapshotProblem, pendingCommands, problem,
        localProblem, warning, logFormat, clusterId, Divergence.NONE);
  }

  /** The status of a node that does not know the id of its cluster. */
  public NodeStatus(
      NodeId node, Incarnation incarnation, long epoch, Optional<NodeId> leader, boolean leading,
      boolean voting, Ballot promised, Era era, Configuration configuration, InstanceId decided,
      InstanceId applied, long commands, InstanceId firstIndex, InstanceId snapshot,
      Optional<String> snapshotProblem, long pendingCommands, Optional<String> problem,
      boolean localProblem, Optional<String> warning, int logFormat) {
    this(node, incarnation, epoch, leader, leading, voting, promised, era, configuration, decided,
        applied, commands, firstIndex, snapshot, snapshotProblem, pendingCommands, problem,
        localProblem, warning, logFormat, ClusterId.NONE);
  }

  /** @deprecated Use the constructor with all components. This one reports no problem. */
  @Deprecated
  public NodeStatus(
      NodeId node, Incarnation incarnation, long epoch, Optional<NodeId> leader, boolean leading,
      boolean speaking, Ballot promised, Era era, Configuration configuration, InstanceId decided,
      InstanceId applied, InstanceId retained, InstanceId snapshot, long waiting) {
    this(node, incarnation, epoch, leader, leading, speaking, promised, era, configuration, decided,
        applied, 0, retained, snapshot, Optional.empty(), waiting, Optional.empty(), false,
        Optional.empty(), 1);
  }

  /** The {@link #problem} and the {@link #warning}. */
  public Health health() {
    return new Health(problem, warning);
  }

  /** @deprecated Use {@link #voting}. */
  @Deprecated
  public boolean speaking() {
    return voting;
  }

  /** @deprecated Use {@link #firstIndex}. */
  @Deprecated
  public InstanceId retained() {
    return firstIndex;
  }

  /** @deprecated Use {@link #pendingCommands}. */
  @Deprecated
  public long waiting() {
    return pendingCommands;
  }
}
