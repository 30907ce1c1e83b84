package io.synod.replication.apply;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.plugin.NodeContext;
import io.synod.api.replication.StateMachine;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.replication.log.LogEntry;
import io.synod.replication.machine.Call;
import java.util.Optional;

/**
 * Proposes the {@linkplain StateMachine#describeOrigin origin} of a leader, until the log has one.
 * Loop thread only.
 *
 * <p>The entry must precede the first command, so it cannot wait for a log format. That is safe:
 * earlier releases pass over it as invalid, and it changes nothing at a replica that has the same
 * origin. No peer may forward one.
 */
public final class OriginProposal {
  private final NodeContext context;
  private final TotalOrderBroadcast broadcast;
  private final MachineSide machine;
  private Optional<byte[]> own = Optional.empty();
  private Proposal proposal = Proposal.UNKNOWN;

  /** In the present leadership of this node. */
  private enum Proposal { UNKNOWN, DUE, MADE, IMPOSSIBLE }

  public OriginProposal(NodeContext context, TotalOrderBroadcast broadcast, MachineSide machine) {
    this.context = context;
    this.broadcast = broadcast;
    this.machine = machine;
  }

  /** This node's log is applied. Asks ahead, because a new leader must not wait for the answer. */
  public void start() {
    if (isNeeded()) {
      machine.calls().ask(Call.of("describeOrigin()", machine.applier().origin()::own, answer -> {
        own = answer;
        proposal = Proposal.DUE;
      }));
    }
  }

  private boolean isNeeded() {
    return machine.state().origin() != OriginCheck.Stage.IN_LOG;
  }

  /** Whether this node cannot tell yet if the log needs its origin. */
  public boolean isUnknown() {
    return proposal == Proposal.UNKNOWN && isNeeded();
  }

  /** Called before this node's own commands of the turn. */
  public void propose() {
    if (proposal == Proposal.UNKNOWN) {
      return;
    } else if (!broadcast.leading()) {
      proposal = Proposal.DUE;
    } else if (isNeeded() && proposal == Proposal.DUE) {
      proposal = own.map(this::offer).orElse(Proposal.IMPOSSIBLE);
    }
  }

  /** An entry that fits into no message would block the log. */
  private Proposal offer(byte[] origin) {
    if (origin.length > context.settings().get(ReplicationSettings.MAX_COMMAND)) {
      context.log().warn("the replicas do not compare their initial states, because the description"
          + " has " + origin.length + " bytes: raise " + ReplicationSettings.MAX_COMMAND.key());
      return Proposal.IMPOSSIBLE;
    }
    return broadcast.broadcast(LogEntry.origin(origin)) == TotalOrderBroadcast.SubmitResult.ACCEPTED
        ? Proposal.MADE : Proposal.DUE;
  }

  /** Whether a read at the present end of the log could show a state that nobody has compared. */
  public boolean isAwaited() {
    return machine.state().origin() == OriginCheck.Stage.UNCOMPARED
        && (proposal == Proposal.UNKNOWN || proposal != Proposal.IMPOSSIBLE && own.isPresent());
  }
}
