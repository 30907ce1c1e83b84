package io.synod.node;

import io.synod.api.broadcast.TotalOrderBroadcast;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.message.BroadcastMessage.Decided;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.RelayedAccept;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.message.RegisterMessage.Request;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.ProtocolStack;
import io.synod.api.register.LocalAcceptor;
import io.synod.api.register.PassiveAcceptors;
import io.synod.api.register.RoundBasedRegister;
import io.synod.node.peers.MemberDisks;
import io.synod.node.peers.Peers;
import io.synod.node.store.StoreChecks;
import io.synod.node.store.StoreStatus;

/** Passes the messages of phases 1 and 2 to the acceptor and to the proposer's register. */
final class RegisterMessages {
  private final LocalAcceptor acceptor;
  private final RoundBasedRegister register;
  private final RoundBasedConsensus consensus;
  private final TotalOrderBroadcast broadcast;
  private final StoreChecks store;
  private final MemberDisks disks;
  private final FollowerVoteCounter votes;
  private final DurablePrefix durablePrefix;
  private final ChainMember chain;

  RegisterMessages(ProtocolStack layers, StoreChecks store, Peers peers,
      PassiveAcceptors passives) {
    this.acceptor = layers.acceptor();
    this.register = layers.register();
    this.consensus = layers.consensus();
    this.broadcast = layers.broadcast();
    this.store = store;
    this.disks = peers.disks();
    this.votes = new FollowerVoteCounter(layers.context().self(),
        layers.acceptor()::currentBallot, layers.broadcast(), layers.quorums());
    this.durablePrefix = new DurablePrefix(layers.context(), layers.configurations(),
        layers.broadcast(), peers, passives);
    this.chain = new ChainMember(layers.context(), layers.acceptor(), layers.broadcast());
    layers.broadcast().limitUndecided(() -> Math.min(layers.register().room(), passives.room()));
  }

  /** A 1a, 1c or 2a. A store that may have lost promises or votes does not answer. */
  void onRequest(NodeId from, Request request) {
    if (request instanceof Accept) {
      chain.leave();
    }
    if (!isBarred() && (!(request instanceof Accept accept) || hasRoom(from, accept))) {
      answer(from, request);
    }
  }

  /** A 2a counts only if it would also count when its proposer had sent it directly. */
  void onRelayed(NodeId from, RelayedAccept relayed) {
    NodeId proposer = relayed.ballot().proposer();
    if (!isBarred() && store.accepts(proposer, relayed.accept())
        && hasRoom(from, relayed.accept())) {
      chain.pass(from, relayed, accept -> answer(proposer, accept));
    }
  }

  /** A 2a without room still says how far the log is decided, which starts the catch-up. */
  private boolean hasRoom(NodeId from, Accept accept) {
    if (disks.mayVote(accept)) {
      return true;
    }
    broadcast.onDecisions(from, accept.ballot(), accept.decided());
    return false;
  }

  private boolean isBarred() {
    return store.status() instanceof StoreStatus.Barred;
  }

  void onDecided(NodeId from, Decided decided) {
    broadcast.onMessage(from, chain.arrived(from, decided));
  }

  private void answer(NodeId from, Request request) {
    if (request instanceof Accept accept) {
      durablePrefix.beforeVotes(from, accept.ballot(), accept.first(), accept.decided());
    }
    acceptor.onRequest(from, request);
    consensus.onBallotSeen(acceptor.promised());
    if (request instanceof Accept accept) {
      broadcast.onDecisions(from, accept.ballot(), accept.decided());
    }
  }

  /** A 1b, a 2b or another answer of an acceptor. */
  void onReply(NodeId from, Reply reply) {
    register.onReply(from, reply);
    store.answered(from, reply);
    if (reply instanceof Accepted accepted) {
      votes.onAccepted(from, accepted);
    }
  }

  boolean needsVotesOfPeers() {
    return votes.needsPeers();
  }

  /** A peer has reported how much of the log it has. */
  void onProgress() {
    durablePrefix.onProgress();
  }

  void endOfTurn() {
    durablePrefix.endOfTurn();
  }
}
