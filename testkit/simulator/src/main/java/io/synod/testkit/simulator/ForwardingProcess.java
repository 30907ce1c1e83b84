package io.synod.testkit.simulator;

import io.synod.abd.AbdReplica;
import io.synod.api.membership.MembershipStatus;
import io.synod.api.message.Message;
import io.synod.api.model.ClusterId;
import io.synod.api.model.InstanceId;
import io.synod.api.model.KnownConfigurations;
import io.synod.api.model.NodeId;
import io.synod.api.replication.ReplicatedStateMachine;
import io.synod.api.storage.DurableRecord;
import io.synod.reconfig.change.ReconfigurationClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Forwards all calls to another node, also those that later releases add. A wrapper for {@link
 * NodeParts#process} extends it, and overrides some of them.
 */
public abstract class ForwardingProcess implements NodeProcess {
  /** Receives the calls. */
  protected final NodeProcess inner;

  /** Wraps that node. */
  protected ForwardingProcess(NodeProcess inner) {
    this.inner = inner;
  }

  @Override
  public void recover(DurableRecord record) {
    inner.recover(record);
  }

  @Override
  public void start(boolean freshStore) {
    inner.start(freshStore);
  }

  @Override
  public void onMessage(NodeId from, Message message) {
    inner.onMessage(from, message);
  }

  @Override
  public void onDown(NodeId peer) {
    inner.onDown(peer);
  }

  @Override
  public void endOfTurn() {
    inner.endOfTurn();
  }

  @Override
  public ReplicatedStateMachine machine() {
    return inner.machine();
  }

  @Deprecated
  @Override
  public ReconfigurationClient membership() {
    return inner.membership();
  }

  @Override
  public MembershipStatus membershipStatus() {
    return inner.membershipStatus();
  }

  @Override
  public Optional<String> problem() {
    return inner.problem();
  }

  @Override
  public Optional<String> warning() {
    return inner.warning();
  }

  @Override
  public void snapshot(List<String> names, Consumer<Map<String, byte[]>> then) {
    inner.snapshot(names, then);
  }

  @Deprecated
  @Override
  public AbdReplica registers() {
    return inner.registers();
  }

  @Override
  public KnownConfigurations eras() {
    return inner.eras();
  }

  @Override
  public boolean hasVotedForChange() {
    return inner.hasVotedForChange();
  }

  @Override
  public boolean votes() {
    return inner.votes();
  }

  @Override
  public boolean leading() {
    return inner.leading();
  }

  @Override
  public Optional<NodeId> leader() {
    return inner.leader();
  }

  @Override
  public InstanceId applied() {
    return inner.applied();
  }

  @Override
  public ClusterId cluster() {
    return inner.cluster();
  }
}
