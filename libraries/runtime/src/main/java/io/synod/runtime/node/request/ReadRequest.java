package io.synod.runtime.node.request;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.ReplicatedStateMachine;
import java.util.concurrent.CompletableFuture;

/** A read of the embedding program without an answer. */
public final class ReadRequest extends Request implements ReplicatedStateMachine.Reader {
  static final ReadOutcome STOPPED = new ReadOutcome.Unavailable("the node is stopped");

  private final MachineAccess access;
  private final ReadMode mode;
  private final InstanceId minIndex;
  private final byte[] query;
  public final CompletableFuture<ReadOutcome> stage = new CompletableFuture<>();

  public ReadRequest(MachineAccess access, ReadMode mode, InstanceId minIndex, byte[] query) {
    this.access = access;
    this.mode = mode;
    this.minIndex = minIndex;
    this.query = query;
  }

  @Override
  public int weight() {
    return BASE_WEIGHT + query.length;
  }

  @Override
  public void run() {
    access.requests().waiting().add(this);
    access.machine().read(mode, minIndex, query, this);
  }

  @Override
  public boolean hasRoom() {
    return access.requests().hasRoom();
  }

  @Override
  public void accept(ReadOutcome outcome) {
    access.requests().waiting().remove(this);
    access.requests().completions().add(stage, outcome);
  }

  @Override
  void giveUp() {
    access.requests().completions().add(stage, STOPPED);
  }

  @Override
  public void abandoned() {
    access.requests().completeLate(stage, STOPPED);
  }
}
