package io.synod.node;

import io.synod.api.broadcast.Batch;
import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.effect.Timers;
import io.synod.api.message.BroadcastMessage.Decided;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.model.NodeId;
import io.synod.api.model.Value;
import io.synod.api.plugin.FixedLimit;
import io.synod.api.plugin.NodeContext;
import io.synod.api.register.LocalAcceptor;
import io.synod.peers.timing.TimerKind;

/**
 * Passes on the decisions that a 2a carries. If many commands must be applied, it does so in the
 * next turn. Then the disk writes the new vote meanwhile, and the leader does not wait for this
 * node's state machine. For the protocol, that is a {@code Decided} that arrives after the 2a.
 */
final class CarriedDecisions {
  /** Fewer commands are not worth another turn. */
  private static final FixedLimit MANY = new FixedLimit(32, 2);

  private final Timers timers;
  private final LocalAcceptor acceptor;
  private final TotalOrderBroadcast broadcast;
  private final int many;
  /** Null if no decisions wait. */
  private Decided waiting;

  CarriedDecisions(NodeContext context, LocalAcceptor acceptor, TotalOrderBroadcast broadcast) {
    this.timers = context.timers();
    this.acceptor = acceptor;
    this.broadcast = broadcast;
    this.many = MANY.in(context.settings());
  }

  /** The acceptor has handled that 2a. */
  void of(NodeId from, Accept accept) {
    if (broadcast.decided().before(accept.decided()) && from.equals(accept.ballot().proposer())
        && hasMany(acceptor.voteIn(accept.ballot(), accept.decided()))) {
      waiting = new Decided(accept.ballot(), accept.decided());
    } else {
      broadcast.onDecisions(from, accept.ballot(), accept.decided());
    }
  }

  private boolean hasMany(Value value) {
    return value != null && value.kind() == Value.Kind.BATCH && value.size() >= Batch.HEADER
        && Batch.count(value) >= many;
  }

  void endOfTurn() {
    if (waiting != null) {
      TimerKind.DEADLINE.after(timers, 0, this::pass);
    }
  }

  /** Also before the next request, so that the votes in memory stay within their limits. */
  void pass() {
    if (waiting != null) {
      Decided due = waiting;
      waiting = null;
      broadcast.onDecisions(due.ballot().proposer(), due.ballot(), due.upTo());
    }
  }
}
