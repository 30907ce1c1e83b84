package io.synod.replication;

import io.synod.api.model.NodeId;
import io.synod.api.replication.Limits;
import io.synod.replication.machine.MachineRunner;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The node around a replica, which a test can change. */
public final class FakeNode implements EnclosingNode {
  long nowMillis = 1;
  MachineRunner runner = MachineRunner.AT_ONCE;
  private List<NodeId> joining = List.of();
  private boolean sendsNotes = true;
  private final List<NodeId> replicas;

  public FakeNode(List<NodeId> replicas) {
    this.replicas = replicas;
  }

  public void adds(NodeId... those) {
    joining = List.of(those);
  }

  public void peersSendNoNotes() {
    sendsNotes = false;
  }

  @Override
  public long nowMillis() {
    return nowMillis;
  }

  @Override
  public boolean isTimeMissing() {
    return false;
  }

  @Override
  public boolean isDiskFull() {
    return false;
  }

  @Override
  public Collection<NodeId> replicas() {
    return replicas;
  }

  @Override
  public Collection<NodeId> voters() {
    return replicas;
  }

  @Override
  public Collection<NodeId> joining() {
    return joining;
  }

  @Override
  public boolean sendsNotes(NodeId peer) {
    return sendsNotes;
  }

  @Override
  public Optional<String> refusal(Limits limits) {
    return Optional.empty();
  }

  @Override
  public long logMemory() {
    return Long.MAX_VALUE;
  }

  @Override
  public MachineRunner runner() {
    return runner;
  }
}
