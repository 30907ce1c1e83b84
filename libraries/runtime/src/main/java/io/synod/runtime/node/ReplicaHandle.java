package io.synod.runtime.node;

import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.membership.Cancellation;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.membership.ChangePlan;
import io.synod.api.membership.MemberGoal;
import io.synod.api.membership.Membership;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.model.ClusterId;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.node.ClusterAccess;
import io.synod.api.node.Node;
import io.synod.api.node.NodeListener;
import io.synod.api.node.NodeResources;
import io.synod.api.node.NodeStatus;
import io.synod.api.node.OpenWork;
import io.synod.api.node.UpgradeStatus;
import io.synod.api.replication.Limits;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.StateComparison;
import io.synod.api.storage.SnapshotInfo;
import io.synod.serving.host.LazyReplica;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The {@link Node} of a replica in a host. It stays valid while the replica is unloaded. */
final class ReplicaHandle implements Node, PortOwner, StopAdvisor, DataLimit, TimedCommands {
  private final ReplicaProxy proxy;
  private final ClusterAccess group;
  private final NodeResources ofHost;
  private volatile Runnable closePort = () -> {};

  ReplicaHandle(ReplicaProxy proxy, ClusterAccess group, NodeResources ofHost) {
    this.proxy = proxy;
    this.group = group;
    this.ofHost = ofHost;
  }

  ReplicaProxy proxy() {
    return proxy;
  }

  @Override
  public CompletionStage<Outcome> submit(byte[] command) {
    return proxy.pass(command, NodeHandle::submit, LazyReplica.Refusal::ofCommand);
  }

  @Override
  public List<CompletionStage<Outcome>> submitAll(List<byte[]> commands) {
    return proxy.ifLoaded(node -> node.submitAll(commands))
        .orElseGet(() -> Node.super.submitAll(commands));
  }

  @Override
  public List<CompletionStage<Outcome>> submitTimed(List<Command> commands) {
    return proxy.ifLoaded(node -> node.submitTimed(commands))
        .orElseGet(() -> commands.stream().map(command -> submit(command.bytes())).toList());
  }

  @Override
  public ClusterAccess asLeader(long fencingToken) {
    return new LeaderAccess(this, command -> proxy.pass(command,
        (node, bytes) -> node.asLeader(fencingToken).submit(bytes),
        LazyReplica.Refusal::ofCommand));
  }

  @Override
  public CompletionStage<ReadOutcome> read(ReadMode mode, InstanceId minIndex, byte[] query) {
    return proxy.pass(query, (node, bytes) -> node.read(mode, minIndex, bytes),
        refusal -> new ReadOutcome.Unavailable(refusal.why()));
  }

  @Override
  public CompletionStage<LogOutcome> readLog(Position after, int maxBytes) {
    return proxy.pass(new byte[0], (node, none) -> node.readLog(after, maxBytes),
        refusal -> new LogOutcome.Unavailable(refusal.why()));
  }

  @Override
  public CompletionStage<NodeStatus> status() {
    return proxy.ask(Node::status);
  }

  @Override
  public CompletionStage<OpenWork> openWork() {
    return proxy.ask(Node::openWork);
  }

  @Override
  public CompletionStage<Limits> limits() {
    return proxy.ask(Node::limits);
  }

  @Override
  public CompletionStage<Limits> changeLimits(UnaryOperator<Limits> change) {
    return proxy.ask(node -> node.changeLimits(change));
  }

  @Override
  public CompletionStage<UpgradeStatus> upgradeStatus() {
    return proxy.ask(Node::upgradeStatus);
  }

  @Override
  public CompletionStage<UpgradeStatus> finalizeUpgrade() {
    return proxy.ask(Node::finalizeUpgrade);
  }

  @Override
  public CompletionStage<SnapshotInfo> snapshot() {
    return proxy.ask(Node::snapshot);
  }

  @Override
  public CompletionStage<InputStream> backup() {
    return proxy.ask(Node::backup);
  }

  @Override
  public CompletionStage<InputStream> forceBackup() {
    return proxy.ask(Node::forceBackup);
  }

  @Override
  public CompletionStage<InstanceId> rebuildFrom(NodeId source) {
    return proxy.ask(node -> node.rebuildFrom(source));
  }

  @Override
  public CompletionStage<StateComparison> verify() {
    return proxy.ask(Node::verify);
  }

  @Override
  public CompletionStage<StateComparison> acceptDifferences() {
    return proxy.ask(Node::acceptDifferences);
  }

  @Override
  public CompletionStage<Optional<String>> whyNeeded(NodeId member) {
    return proxy.ask(node -> node.whyNeeded(member));
  }

  @Override
  public void addListener(NodeListener listener) {
    Objects.requireNonNull(listener, "listener");
    proxy.tell(node -> node.addListener(listener));
  }

  @Override
  public void removeListener(NodeListener listener) {
    proxy.tellIfUsed(node -> node.removeListener(listener));
  }

  @Override
  public Membership membership() {
    return new Members();
  }

  @Override
  public Optional<String> groupName() {
    return group.groupName();
  }

  @Override
  public ClusterId hostsId() {
    return group.hostsId();
  }

  @Override
  public ClusterAccess group(String name) {
    return group.group(name);
  }

  @Override
  public NodeResources resources() {
    return proxy.ifLoaded(Node::resources).orElse(ofHost);
  }

  @Override
  public boolean ignoresDataLimit() {
    return proxy.ifLoaded(NodeHandle::ignoresDataLimit).orElse(false);
  }

  @Override
  public CompletionStage<Void> stopped() {
    return proxy.stopped();
  }

  @Override
  public void closeFirst(Runnable port) {
    closePort = port;
  }

  @Override
  public void close() {
    closePort.run();
    proxy.end(Node::close);
  }

  @Override
  public void kill() {
    closePort.run();
    proxy.end(Node::kill);
  }

  @Override
  public String toString() {
    return proxy.toString();
  }

  private final class Members implements Membership {
    @Override
    public CompletionStage<MembershipStatus> status() {
      return proxy.ask(node -> node.membership().status());
    }

    @Override
    public CompletionStage<ChangePlan> plan(Change change) {
      return proxy.ask(node -> node.membership().plan(change));
    }

    @Override
    public CompletionStage<ChangeOutcome> change(Change change, Consumer<String> progress) {
      return proxy.ask(node -> node.membership().change(change, progress));
    }

    @Override
    public CompletionStage<ChangeOutcome> change(
        Era expected, Change change, Consumer<String> progress) {
      return proxy.ask(node -> node.membership().change(expected, change, progress));
    }

    @Override
    public CompletionStage<Cancellation> cancel() {
      return proxy.ask(node -> node.membership().cancel());
    }

    @Override
    public CompletionStage<Void> want(MemberGoal goal) {
      return proxy.ask(node -> node.membership().want(goal));
    }

    @Override
    public CompletionStage<MemberGoal.Progress> goal() {
      return proxy.ask(node -> node.membership().goal());
    }

    @Override
    public CompletionStage<NodeId> transferLeadership(NodeId to) {
      return proxy.ask(node -> node.membership().transferLeadership(to));
    }
  }
}
