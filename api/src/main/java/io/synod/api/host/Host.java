package io.synod.api.host;

import io.synod.api.model.NodeId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.node.Node;
import io.synod.api.node.NodeResources;
import io.synod.api.node.UpgradeStatus;
import io.synod.api.replication.StateMachine;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A process that runs replicas of many groups, with one port, one directory and one certificate.
 * The hosts of a cluster include a <em>master</em>, which decides where each group has its copies.
 * Without the master, healthy groups continue, but no change is possible.
 *
 * <p>Any thread may call any method, at any host. No method blocks unless it says so. Stages are
 * completed on the thread for callbacks. They fail with an {@link IllegalArgumentException} if the
 * request is refused and nothing has changed, and with an {@link IllegalStateException} if the
 * outcome is not known, or this host has stopped. Later releases may add methods.
 */
public interface Host extends AutoCloseable {
  /** The name of this host, {@code synod.node}. */
  NodeId name();

  /**
   * Creates a group, and completes when it has a leader. If a group of that name has this variant
   * and number of copies, or was created with them, completes with its id and changes nothing. So
   * the program of each host may make the same call at each start. Waits up to 30 s for the master,
   * and for enough hosts.
   */
  CompletionStage<GroupId> create(GroupSpec group);

  /**
   * Creates a new group with the state of a {@link Node#backup}, which may be that of a single
   * node. The group begins with one copy at this host, and gets the others in the background. The
   * caller closes the stream when the stage has completed.
   *
   * <p>Refuses a name that is in use, a damaged backup, passive acceptors, and a variant without a
   * disk; no group is left then. If this host stops meanwhile, the group may be left. It then has
   * the whole state, or serves nothing and must be deleted.
   */
  CompletionStage<GroupId> restore(GroupSpec group, InputStream backup);

  /**
   * Creates a group with existing data, as {@code NodeBuilder.importState} does for a node. Calls
   * {@code filled} on a thread of this host, and stores the snapshot of the result durably as the
   * group's first one. The replica at this host restores it; the others copy it in the background.
   *
   * <p>If the group was imported or restored before, nothing is called, and the stage completes
   * with its id. So each host that has the data may make this call at each start, and one of them
   * imports. An import that fails leaves no group. One that is interrupted is repeated by the next
   * call at the same host. Refuses a group that was created empty, {@linkplain GroupSpec#on hosts}
   * without this one, and the variants that {@link #restore} refuses. The default refuses; the
   * hosts of Synod implement it.
   *
   * @param filled creates another state machine than that of the replica, of the same kind, which
   *     has the data. A {@link io.synod.api.replication.DiskStateMachine} is opened in an empty
   *     directory, where it can load the data, and is closed after the snapshot
   */
  default CompletionStage<GroupId> importState(
      GroupSpec group, Callable<? extends StateMachine> filled) {
    return CompletableFuture.failedStage(
        new IllegalArgumentException("this host cannot import a state"));
  }

  /**
   * Saves all groups of the cluster, wherever their replicas are, into a new directory of this
   * machine. The backup has the variant and the number of copies of each group, and every command
   * that was acknowledged before this call. Each group is saved at a moment of its own, but a
   * transaction is in all of its groups or in none: new ones wait while the snapshots are written,
   * see {@link io.synod.api.replication.StateMachine#holdForBackup}. The directory appears only if
   * all groups are saved. The default refuses; the hosts of Synod implement it.
   *
   * @param progress gets a line for each group, on the thread for callbacks
   * @return warnings for the operator
   */
  default CompletionStage<List<String>> backupAll(Path directory, Consumer<String> progress) {
    return CompletableFuture.failedStage(
        new IllegalArgumentException("this host cannot save all groups"));
  }

  /**
   * Creates all groups of a {@link #backupAll}, and completes when they have all their replicas. No
   * group answers before it has its data. After any failure, repeat the call: the groups that were
   * made of this backup stay as they are. Refuses if another group has one of the names, so do not
   * {@link #create} them first. The default refuses; the hosts of Synod implement it.
   *
   * <p>A backup must not choose which variables a host reads. So a variant with a reference such as
   * <code>${env:NAME}</code> is looked up by its name, and the new hosts need its file.
   *
   * @param progress gets a line for each step of each group, on the thread for callbacks
   * @return warnings for the operator, as about a group with passive acceptors or without a disk,
   *     which comes back as {@code multi-paxos}
   */
  default CompletionStage<List<String>> restoreAll(Path directory, Consumer<String> progress) {
    return CompletableFuture.failedStage(
        new IllegalArgumentException("this host cannot restore all groups"));
  }

  /**
   * Completes when the master has stored the change durably, and this host knows of it. Copies move
   * afterwards, while their groups serve: see {@link GroupInfo#moving}.
   */
  CompletionStage<Void> change(HostChange change);

  /** The copies that would move after that change, or why it would be refused. Changes nothing. */
  CompletionStage<List<CopyMove>> plan(HostChange change);

  /**
   * Like {@link #plan}, but also with what each group would run and tolerate. The default refuses;
   * the hosts of Synod implement it.
   */
  default CompletionStage<List<GroupPlan>> planGroups(HostChange.Configure change) {
    return CompletableFuture.failedStage(
        new IllegalArgumentException("this host cannot change what groups run"));
  }

  /**
   * The replica of that group at this host; empty if there is none. It is an ordinary node, but the
   * host owns it: do not close it, and move it with {@link #change}. It stops when the master moves
   * it away, or restarts it for another variant. {@link #client} reaches a group wherever it is.
   * The stage fails if the replica has stopped.
   * Send no requests to an auxiliary: it has no state, and may know no leader. The configuration in
   * the status of a replica shows its role.
   */
  CompletionStage<Optional<Node>> replica(String group);

  /**
   * A client of all groups of the cluster; choose one with {@link ClusterAccess#group}. It works
   * like a {@code SynodClient} with default settings, has the certificate of this host, and ends
   * with it. Its stages complete on the executor of this host if one was given, or else on threads
   * of its own. The default throws; the hosts of Synod implement it.
   */
  default ClusterAccess client() {
    throw new UnsupportedOperationException(getClass().getName() + " must implement client");
  }

  /** The disk and the certificate, which all replicas share. */
  default NodeResources resources() {
    return new NodeResources() {};
  }

  /** Where that group is, as far as this host knows; empty if it is unknown or deleted. */
  Optional<GroupInfo> group(String name);

  /** The hosts that this one knows, by name. */
  List<HostInfo> hosts();

  /** Asks all hosts that answer how their replicas are. Wakes no group, and needs no master. */
  CompletionStage<Overview> overview();

  /**
   * The level of the cluster and the releases of its hosts, as far as this host knows them. Needs
   * no master. The default refuses; the hosts of Synod implement it.
   */
  default CompletionStage<UpgradeStatus> upgradeStatus() {
    return CompletableFuture.failedStage(new IllegalArgumentException("this host has no level"));
  }

  /**
   * Raises the cluster to the highest level of this release. <b>Afterwards no host can return to an
   * earlier release.</b> Completes when the master has stored the level durably; the groups follow
   * in the background. Refuses if there is an {@linkplain UpgradeStatus#obstacle obstacle}. May be
   * repeated. The default refuses; the hosts of Synod implement it.
   */
  default CompletionStage<UpgradeStatus> finalizeUpgrade() {
    return CompletableFuture.failedStage(new IllegalArgumentException("this host has no level"));
  }

  /** Completes when this host has stopped; fails with the reason if it has stopped by itself. */
  CompletionStage<Void> stopped();

  /** Stops all replicas and closes the files. Blocks; idempotent. Other hosts take over. */
  @Override
  void close();
}
