package io.synod.runtime.node.request;

import io.synod.api.model.InstanceId;
import io.synod.api.node.Traffic;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.ReplicatedStateMachine;

/** A read of the embedding program without an answer. */
public final class ReadRequest extends ReadingRequest<ReadOutcome>
    implements ReplicatedStateMachine.Reader {
  static final ReadOutcome STOPPED = new ReadOutcome.Unavailable("the node is stopped", true);

  private final ReadMode mode;
  private final InstanceId minIndex;
  private final byte[] query;

  public ReadRequest(MachineAccess access, ReadMode mode, InstanceId minIndex, byte[] query) {
    super(access, STOPPED);
    this.mode = mode;
    this.minIndex = minIndex;
    this.query = query;
  }

  @Override
  public int weight() {
    return BASE_WEIGHT + query.length;
  }

  @Override
  ReadOutcome counted(MachineAccess counter, ReadOutcome outcome) {
    return Traffic.isEndOfWait(mode, minIndex, outcome) ? outcome : counter.counted(outcome);
  }

  @Override
  void ask(ReplicatedStateMachine machine) {
    machine.read(mode, minIndex, query, this);
  }
}
