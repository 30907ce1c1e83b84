package io.synod.replication.apply;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.format.Feature;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.StateMachine;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LogEntry;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;

/**
 * Stops a replica that applies the log to another initial state than the cluster does. Each leader
 * proposes its {@linkplain StateMachine#describeOrigin origin} until the log has one, and the first
 * one counts. Loop thread only.
 *
 * <p>The entry must precede the first command, so it cannot wait for a log format. That is safe:
 * earlier releases pass over it as invalid, and it changes nothing at a replica that has the same
 * origin. No peer may forward one.
 */
public final class OriginCheck {
  private final StateMachine machine;
  private Stage stage = Stage.UNCOMPARED;
  private Proposal proposal = Proposal.DUE;

  private enum Stage {
    /** The state comes from this replica's own initial state. */
    UNCOMPARED,
    /** The state comes from a snapshot, but others may need an origin that the log lacks. */
    RESTORED,
    IN_LOG
  }

  /** In the present leadership of this node. */
  private enum Proposal { DUE, MADE, IMPOSSIBLE }

  OriginCheck(StateMachine machine) {
    this.machine = machine;
  }

  /** Called before this node's own commands of the turn. */
  public void propose(NodeContext context, TotalOrderBroadcast broadcast) {
    if (!broadcast.leading()) {
      proposal = Proposal.DUE;
    } else if (stage != Stage.IN_LOG && proposal == Proposal.DUE) {
      proposal = own().map(own -> offer(own, context, broadcast)).orElse(Proposal.IMPOSSIBLE);
    }
  }

  /** An entry that fits into no message would block the log. */
  private static Proposal offer(byte[] own, NodeContext context, TotalOrderBroadcast broadcast) {
    if (own.length > context.settings().get(ReplicationSettings.MAX_COMMAND)) {
      context.log().warn("the replicas do not compare their initial states, because the description"
          + " has " + own.length + " bytes: raise " + ReplicationSettings.MAX_COMMAND.key());
      return Proposal.IMPOSSIBLE;
    }
    return broadcast.broadcast(LogEntry.origin(own)) == TotalOrderBroadcast.SubmitResult.ACCEPTED
        ? Proposal.MADE : Proposal.DUE;
  }

  /** Whether a read at the present end of the log could show a state that nobody has compared. */
  public boolean isAwaited() {
    return stage == Stage.UNCOMPARED && proposal != Proposal.IMPOSSIBLE && own().isPresent();
  }

  private Optional<byte[]> own() {
    try {
      return Objects.requireNonNull(machine.describeOrigin(), "the result is null");
    } catch (Throwable e) { // user code may throw anything
      throw new IllegalStateException("this replica stops: " + UserCode.threw("describeOrigin()", e)
          + ". Correct the state machine, and start the node again", e);
    }
  }

  /** A leader that raises the log to that level has proposed its origin before. */
  void restored(int logFormat) {
    stage = Feature.ORIGIN.isIn(logFormat) ? Stage.IN_LOG : Stage.RESTORED;
  }

  /** Ignores entries of other kinds. */
  void read(ByteBuffer entry) {
    if (entry.hasRemaining() && entry.get() == LogEntry.ORIGIN) {
      if (stage == Stage.UNCOMPARED) {
        byte[] ofCluster = new byte[entry.remaining()];
        entry.get(ofCluster);
        compare(ofCluster);
      }
      stage = Stage.IN_LOG;
    }
  }

  private void compare(byte[] ofCluster) {
    try {
      machine.acceptOrigin(ofCluster);
    } catch (Throwable e) { // as above
      throw new IllegalStateException("this replica stops, because it has another initial state"
          + " than its cluster: " + UserCode.threw("acceptOrigin()", e) + ". Its log is kept: start"
          + " the node with the initial state with which the cluster began, and make changes by"
          + " commands", e);
    }
  }
}
