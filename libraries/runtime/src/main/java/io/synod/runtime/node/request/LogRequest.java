package io.synod.runtime.node.request;

import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.replication.ReplicatedStateMachine;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** A read of the log by the embedding program, without an answer. */
public final class LogRequest extends Request implements ReplicatedStateMachine.LogReader {
  private static final LogOutcome STOPPED = new LogOutcome.Unavailable("the node is stopped");

  private final MachineAccess access;
  private final String cluster;
  private final Position after;
  private final int maxBytes;
  public final CompletableFuture<LogOutcome> stage = new CompletableFuture<>();

  public LogRequest(MachineAccess access, String cluster, Position after, int maxBytes) {
    this.access = access;
    this.cluster = cluster;
    this.after = Objects.requireNonNull(after, "after");
    this.maxBytes = maxBytes;
  }

  @Override
  public int weight() {
    return BASE_WEIGHT;
  }

  @Override
  public void run() {
    access.requests().waiting().add(this);
    access.machine().readLog(cluster, after, maxBytes, this);
  }

  @Override
  public boolean hasRoom() {
    return access.requests().hasRoom();
  }

  @Override
  public void accept(LogOutcome outcome) {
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
