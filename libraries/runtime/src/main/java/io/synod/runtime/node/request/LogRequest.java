package io.synod.runtime.node.request;

import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.replication.ReplicatedStateMachine;
import java.util.Objects;

/** A read of the log by the embedding program, without an answer. */
public final class LogRequest extends ReadingRequest<LogOutcome>
    implements ReplicatedStateMachine.LogReader {
  private static final LogOutcome STOPPED = new LogOutcome.Unavailable("the node is stopped");

  private final String cluster;
  private final Position after;
  private final int maxBytes;

  public LogRequest(MachineAccess access, String cluster, Position after, int maxBytes) {
    super(access, STOPPED);
    this.cluster = cluster;
    this.after = Objects.requireNonNull(after, "after");
    this.maxBytes = maxBytes;
  }

  @Override
  public int weight() {
    return BASE_WEIGHT;
  }

  @Override
  void ask(ReplicatedStateMachine machine) {
    machine.readLog(cluster, after, maxBytes, this);
  }
}
