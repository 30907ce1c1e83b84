package io.synod.testkit.mutation;

import io.synod.api.consensus.ForwardingConsensus;
import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.effect.Links;
import io.synod.api.election.ForwardingElection;
import io.synod.api.election.WeakLeaderElection;
import io.synod.api.message.BroadcastMessage;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.StoreCheckMessage.LogState;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.LogPoint;
import io.synod.api.model.NodeId;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.DurableRecord.Checkpoint;
import io.synod.api.storage.DurableRecord.EpochStarted;
import io.synod.api.storage.DurableRecord.PeerStore;
import io.synod.api.storage.DurableRecord.PeerStoreSeen;
import io.synod.api.storage.DurableRecord.StoreConfirmed;
import io.synod.testkit.decorator.ForwardingEffects;
import io.synod.testkit.simulator.ForwardingProcess;
import io.synod.testkit.simulator.NodeProcess;
import io.synod.testkit.simulator.Variants;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Mutants of the rules about which nodes vote and lead. */
final class MembershipMutants {
  private MembershipMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "empty-store-votes", "a node that has lost its store votes under its old id",
            "promises are lost with a store",
            parts -> parts.process(MutationPoints.recovered(MembershipMutants::admittedOnly))),
        new Mutant(
            "starts-forgotten", "a restarted node has forgotten which starts of others it recorded",
            "a rolled-back store never votes if a peer knows better",
            parts -> parts.process(
                MutationPoints.recovered(r -> r instanceof PeerStore ? null : r))),
        new Mutant(
            "logs-not-compared", "replicas do not tell each other the digests of their logs",
            "a replica whose log is not that of a quorum stops",
            parts -> parts.effects(MutationPoints.sent(MembershipMutants::withoutDigest))),
        new Mutant(
            "leader-for-ever", "a node trusts the first leader that it learns of forever",
            "eventually all trust one correct process (D fig. 17)",
            parts -> parts.election((context, election) -> new Faithful(election))),
        new Mutant(
            "stall-unreported", "the status of a node never shows a problem",
            "a node that cannot serve says so",
            parts -> parts.process(Content::new)),
        new Mutant(
            "large-value-repeated", "a node takes a slow link for a lost message",
            "nothing is repeated while it is on a living connection",
            parts -> parts.effects(effects -> new ForwardingEffects(effects) {
              @Override
              public Links links() {
                return Links.UNKNOWN;
              }
            })),
        new Mutant(
            "pending-era-kept", "a leader does not replace an era that cannot become active",
            "the service continues if a main acceptor fails during a change",
            parts -> parts.consensus(Waiting::new)).in(Variants.WITNESS),
        new Mutant(
            "auxiliary-learns", "an auxiliary takes a 2a for an invitation to learn",
            "an auxiliary keeps no log (Cheap Paxos)",
            parts -> parts.process(Curious::new)).in("cheap-paxos"));
  }

  private static final class Content extends ForwardingProcess {
    Content(NodeProcess inner) {
      super(inner);
    }

    @Override
    public Optional<String> problem() {
      return Optional.empty();
    }
  }

  private static final class Waiting extends ForwardingConsensus {
    Waiting(RoundBasedConsensus inner) {
      super(inner);
    }

    @Override
    public boolean mayReplacePendingEra(Configuration next) {
      return false;
    }
  }

  private static final class Curious extends ForwardingProcess {
    Curious(NodeProcess inner) {
      super(inner);
    }

    @Override
    public void onMessage(NodeId from, Message message) {
      inner.onMessage(from, message);
      if (message instanceof Accept accept) {
        inner.onMessage(from, new BroadcastMessage.Decided(accept.ballot(), accept.decided()));
      }
    }
  }

  private static Message withoutDigest(Message message) {
    return message instanceof LogState state
        ? new LogState(state.store(), state.start(), LogPoint.EMPTY, state.answer()) : message;
  }

  /** Removes promises and votes. What remains makes the node vote as the first store of its id. */
  private static DurableRecord admittedOnly(DurableRecord record) {
    if (record instanceof Checkpoint c) {
      return new Checkpoint(
          c.epoch(), c.admitted(), c.seenStores(), Ballot.BOTTOM, Optional.empty(),
          InstanceId.FIRST, InstanceId.FIRST, Era.ZERO, c.eras(), c.highestDecidedBallot(),
          InstanceId.NONE, List.of());
    }
    boolean kept = record instanceof EpochStarted || record instanceof PeerStoreSeen
        || record instanceof StoreConfirmed;
    return kept ? record : null;
  }

  private static final class Faithful extends ForwardingElection {
    private Optional<NodeId> first = Optional.empty();

    Faithful(WeakLeaderElection inner) {
      super(inner);
    }

    @Override
    public Optional<NodeId> leader() {
      return first;
    }

    @Override
    public void onChange(Consumer<Optional<NodeId>> listener) {
      inner.onChange(leader -> {
        if (first.isEmpty() && leader.isPresent()) {
          first = leader;
          listener.accept(first);
        }
      });
    }
  }
}
