package io.synod.node;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.message.BroadcastMessage.Decided;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.RelayedAccept;
import io.synod.api.model.Ballot;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Role;
import io.synod.api.plugin.NodeContext;
import io.synod.api.register.LocalAcceptor;
import java.util.List;
import java.util.function.Consumer;

/**
 * This node's part in a leader's chain: it passes 2a's on, whatever its own settings are. A
 * decision may overtake its value, which takes more hops. It then waits for the value, because
 * fetching that would use the bandwidth that the chain saves. If the value never comes, the reports
 * of peers start the catch-up.
 */
public final class ChainMember {
  private final NodeContext context;
  private final LocalAcceptor acceptor;
  private final TotalOrderBroadcast broadcast;
  /** The leader's last decision, if its last 2a came along the chain; otherwise null. */
  private Decided announced;

  public ChainMember(NodeContext context, LocalAcceptor acceptor, TotalOrderBroadcast broadcast) {
    this.context = context;
    this.acceptor = acceptor;
    this.broadcast = broadcast;
  }

  /**
   * Passes it on before the own vote, so that all disks work at once. Only the acceptors that
   * the leader has named in its own 1c may speak for it.
   *
   * @param vote handles a 2a as a request of its proposer
   */
  public void pass(NodeId from, RelayedAccept relayed, Consumer<Accept> vote) {
    Accept accept = relayed.accept();
    Ballot ballot = accept.ballot();
    List<NodeId> onward = relayed.onward();
    boolean isOfLeader = from.equals(ballot.proposer());
    boolean isValid = acceptor.currentBallot()
        .filter(stored -> stored.ballot().equals(ballot))
        .map(stored -> stored.configuration().members().stream()
            .filter(member -> member.role() == Role.ACCEPTOR).map(Member::id).toList())
        .filter(named -> (isOfLeader || named.contains(from)) && named.containsAll(onward))
        .isPresent();
    if (!isValid) {
      if (isOfLeader) {
        vote.accept(accept); // a deposed leader needs its Nack
      }
      return;
    }
    if (!onward.isEmpty()) {
      context.effects()
          .sendNow(onward.get(0), new RelayedAccept(accept, onward.subList(1, onward.size())));
    }
    announce(new Decided(ballot, accept.decided()));
    vote.accept(new Accept(ballot, accept.first(), accept.values(), heldOf(announced.upTo())));
    broadcast.onDecisions(ballot.proposer(), ballot, heldOf(announced.upTo()));
    if (heldOf(accept.last()).equals(accept.last())) {
      broadcast.onValuesRelayed();
    }
  }

  /** A 2a has come directly. */
  void leave() {
    announced = null;
  }

  /** The part of that decision that need not wait for the chain. */
  public Decided arrived(NodeId from, Decided decided) {
    if (!isIn(decided.ballot()) || !from.equals(decided.ballot().proposer())) {
      return decided;
    }
    announce(decided);
    return new Decided(decided.ballot(), heldOf(announced.upTo()));
  }

  private boolean isIn(Ballot ballot) {
    return announced != null && announced.ballot().equals(ballot);
  }

  private void announce(Decided decided) {
    if (!isIn(decided.ballot()) || announced.upTo().before(decided.upTo())) {
      announced = decided;
    }
  }

  /** How far this node has all values up to that one, decided or voted for. */
  private InstanceId heldOf(InstanceId last) {
    InstanceId upTo = broadcast.decided();
    while (upTo.before(last)
        && acceptor.voteIn(announced.ballot(), upTo.next()) != null) {
      upTo = upTo.next();
    }
    return upTo.before(last) ? upTo : last;
  }
}
