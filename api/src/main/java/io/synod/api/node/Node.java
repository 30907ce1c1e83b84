package io.synod.api.node;

import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.membership.Membership;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.replication.Limits;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.StateComparison;
import io.synod.api.storage.SnapshotInfo;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/**
 * A running node, for the program that embeds it. Any thread may call; only {@link #close} and
 * {@link #kill} block. Stages complete on the executor that the node was built with, never on its
 * loop. They complete normally with an outcome, also when the command or read was refused.
 */
public interface Node extends ClusterAccess, AutoCloseable {
  /**
   * Submits a command. Commands that one thread submits take effect in that order. Copies the
   * array.
   */
  @Override
  CompletionStage<Outcome> submit(byte[] command);

  /**
   * As {@link #submit} for each command, in this order. The node gets them together, so they
   * usually share one force of the disks. They are no transaction: each has its own outcome.
   */
  default List<CompletionStage<Outcome>> submitAll(List<byte[]> commands) {
    return commands.stream().map(this::submit).toList();
  }

  /**
   * A view of this node whose commands take effect only under the leadership for which it has got
   * that {@linkplain NodeListener#leadershipGained token}. In the log, such a command precedes the
   * moment at which another node gains the leadership, or it has no effect. Once the leadership has
   * ended, commands are rejected, as {@code CLOSED} unless another reason applies. The cluster
   * needs level 4. Reads are those of this node, and the view reaches no other group.
   */
  default ClusterAccess asLeader(long fencingToken) {
    throw missing("asLeader");
  }

  /** Reads; {@code minIndex} is used for {@link ReadMode#STALE} only. */
  @Override
  CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId minIndex, byte[] query);

  /** Reads from the state machine, linearizably. */
  default CompletionStage<ReadOutcome> read(byte[] query) {
    return read(ReadMode.LINEARIZABLE, InstanceId.NONE, query);
  }

  /**
   * Reads the commands that this replica has applied after a position, with their events. If there
   * are none yet, it waits for them, but for less than half a second. The node keeps nothing for
   * the caller: {@code synod.log.keep-bytes} says how far the log reaches back.
   *
   * <p>A node that is cut off from its cluster just has no new commands, whereas a
   * {@code SynodClient} turns to another node. With a storage that has no log files, the log is
   * kept in at most 1/32 of the heap. Up to 1,024 of these reads can wait at one node.
   *
   * @param maxBytes limits the sum of {@code AppliedCommand.size()}; more than 1 MiB counts as that
   *     much. The first command of an answer may be larger
   */
  @Override
  default CompletionStage<LogOutcome> readLog(Position after, int maxBytes) {
    throw missing("readLog");
  }

  /** The current state of the node. */
  CompletionStage<NodeStatus> status();

  /**
   * Its transactions, leases and consumers. If the state machine is too busy to answer within half
   * a second, the first two are those of its last answer. The stage fails if there is none, or if
   * the node has stopped.
   */
  default CompletionStage<OpenWork> openWork() {
    return CompletableFuture.failedStage(missing("openWork"));
  }

  /** The limits that all replicas apply, as far as this node knows them. */
  default CompletionStage<Limits> limits() {
    throw missing("limits");
  }

  /**
   * Changes the limits of all replicas, through the log. Completes with the limits that are valid
   * afterwards. Fails if they are out of range, if another request changes them at the same time,
   * or if no quorum answers in time.
   *
   * @param change computes the new limits from the current ones; called on the node's loop
   */
  default CompletionStage<Limits> changeLimits(UnaryOperator<Limits> change) {
    throw missing("changeLimits");
  }

  /**
   * Asks all members which release they run, and waits up to 3 s for those that are silent. Needs
   * no quorum. The stage fails with an {@link IllegalArgumentException} at a node that has no log,
   * such as an auxiliary, and at the replica of a host, where you ask the {@code Host}.
   */
  default CompletionStage<UpgradeStatus> upgradeStatus() {
    return CompletableFuture.failedStage(missing("upgradeStatus"));
  }

  /**
   * Raises the cluster to the highest level of this release. <b>Afterwards no member can return to
   * an earlier release.</b> Completes when the level is durable in the log, and this node has
   * applied it. May be repeated.
   *
   * <p>The stage fails with an {@link IllegalArgumentException} if nothing was changed: because of
   * an {@linkplain UpgradeStatus#obstacle obstacle}, or as for {@link #upgradeStatus}. It fails
   * with an {@link IllegalStateException} if the level may still rise, as after a time-out.
   */
  default CompletionStage<UpgradeStatus> finalizeUpgrade() {
    return CompletableFuture.failedStage(missing("finalizeUpgrade"));
  }

  /** The members of the cluster, and operations to change them. */
  Membership membership();

  /**
   * Takes a snapshot now. The stage fails if another one is being taken, or if the state machine's
   * snapshot code fails.
   */
  CompletionStage<SnapshotInfo> snapshot();

  /**
   * Takes a snapshot and opens it, to copy it to another place. It contains every command that was
   * acknowledged before this call. {@code BackupRestorer} creates a new cluster from the bytes of
   * the stream. The caller reads the stream in any thread, and closes it. The stage fails if no
   * quorum answers, or if a majority has another state ({@link Divergence#OWN_STATE}).
   */
  default CompletionStage<InputStream> backup() {
    throw missing("backup");
  }

  /** As {@link #backup}, but also of a state that differs from that of a majority. */
  default CompletionStage<InputStream> forceBackup() {
    return backup();
  }

  /**
   * Discards the state of this replica, and replaces it by a new snapshot of that one. In a host,
   * {@code source} may be the name of that replica's host. Any thread; does not block.
   *
   * <p>This node keeps its votes and goes on voting. But it hands over the leadership, and applies
   * nothing until the copy is complete, so requests at this node wait or time out.
   *
   * <p>The stage has the last instance of the snapshot, when that is durable and restored. It fails
   * with an {@link IllegalStateException} if the source is no other replica, does not answer, has
   * an earlier release or cannot take a snapshot, or if no other node can lead. This replica then
   * goes on with the state that it had. The source may be in a minority.
   */
  default CompletionStage<InstanceId> rebuildFrom(NodeId source) {
    return CompletableFuture.failedStage(missing("rebuildFrom"));
  }

  /**
   * Compares the states of all replicas at one new position of the log; see
   * {@code StateMachine.logicalState}. Commands go on meanwhile. A replica that does not answer or
   * reach that position within the request time-out is reported as missing. The stage fails if no
   * quorum answers, if this node keeps no state, or while the cluster is below level 3.
   */
  default CompletionStage<StateComparison> verify() {
    throw missing("verify");
  }

  /**
   * Allows the changes of members that were refused because replicas differ, and ends the warnings
   * about replicas that have left. The state of a replica that leaves is then lost, even if it was
   * the right one. Any thread; does not block.
   *
   * <p>Each running replica accepts the differences that it knows now, until it restarts. The stage
   * then has a new comparison, and fails like that of {@link #verify}.
   */
  default CompletionStage<StateComparison> acceptDifferences() {
    return CompletableFuture.failedStage(missing("acceptDifferences"));
  }

  /**
   * Calls {@code listener} with the current state, and then after each change: when this node gains
   * or loses leadership, when another configuration is active, and when it has caught up.
   */
  default void addListener(NodeListener listener) {
    throw missing("addListener");
  }

  /**
   * Stops calling {@code listener}. Calls that have begun or are waiting may still follow. If it
   * was told that this node leads, it also gets {@link NodeListener#leadershipLost}.
   */
  default void removeListener(NodeListener listener) {
    throw missing("removeListener");
  }

  /** The disk space and the certificate of this node. Does not block; any thread. */
  default NodeResources resources() {
    return new NodeResources() {};
  }

  /** Completes when the node has stopped; exceptionally if the node failed. */
  CompletionStage<Void> stopped();

  /**
   * Stops the node; everything acknowledged is durable. It first refuses new commands, and gives
   * the open ones up to three seconds to end. A leader also waits until another member leads, for a
   * second at most, so that the service continues without a pause. Blocks until the node has
   * stopped, but only for a limited time: if user code does not return, it logs where that code is
   * and returns. All stages complete in any case. May be called several times, from any thread,
   * also in a callback or in a shutdown hook. In the state machine and on the loop of the node it
   * returns at once, and the node stops after the current step.
   */
  @Override
  void close();

  /**
   * Stops like a crash: writes nothing more to disk and informs no other node. For tests and
   * demonstrations. Blocks like {@link #close}.
   */
  void kill();

  /** Every node of Synod has all methods; an application's wrapper may be older than some. */
  private UnsupportedOperationException missing(String method) {
    return new UnsupportedOperationException(getClass().getName() + " must implement " + method);
  }
}
