package io.synod.runtime.node.request;

import io.synod.api.model.InstanceId;
import io.synod.api.replication.ReadMode;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.ReplicatedStateMachine;
import java.util.concurrent.CompletableFuture;

/** A read of the embedding program without an answer. */
public final class ReadRequest extends Request implements ReplicatedStateMachine.Reader {
  static final ReadOutcome STOPPED = new ReadOutcome.Unavailable("the node is stopped");

  private final RequestContext context;
  private final ReadMode mode;
  private final InstanceId minIndex;
  private final byte[] query;
  public final CompletableFuture<ReadOutcome> stage = new CompletableFuture<>();

  public ReadRequest(RequestContext context, ReadMode mode, InstanceId minIndex, byte[] query) {
    this.context = context;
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
    context.waiting().add(this);
    context.machine().read(mode, minIndex, query, this);
  }

  @Override
  public boolean hasRoom() {
    return context.hasRoom();
  }

  @Override
  public void accept(ReadOutcome outcome) {
    context.waiting().remove(this);
    context.completions().add(stage, outcome);
  }

  @Override
  void giveUp() {
    context.completions().add(stage, STOPPED);
  }

  @Override
  public void abandoned() {
    context.completeLate(stage, STOPPED);
  }
}
