package io.synod.testkit.mutation;

import io.synod.api.consensus.ForwardingConsensus;
import io.synod.api.effect.Effects;
import io.synod.api.event.RegisterEvent;
import io.synod.api.event.RegisterEvent.ReadEnded;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.Nack;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.register.ForwardingRegister;
import io.synod.api.register.Phase1Outcome.Committed;
import io.synod.api.register.RoundBasedRegister;
import io.synod.testkit.simulator.NodeParts;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Mutants of the proposer: which answers count, and what it may propose after them. */
final class ProposerMutants {
  private ProposerMutants() {}

  static List<Mutant> all() {
    return List.of(
        new Mutant(
            "stale-promise", "a promise counts even if it is of another ballot",
            "a quorum of promises is of one ballot (D fig. 5)",
            parts -> parts.register(StalePromise::new)),
        new Mutant(
            "stale-ack", "a 2b of another ballot counts in the current one",
            "a value is chosen by votes of one ballot (P)",
            parts -> parts.register(StaleAck::new)),
        new Mutant(
            "nack-as-promise", "a refused 1a counts as a promise without votes",
            "nackREAD ends the read (D fig. 5)",
            parts -> parts.register(
                MutationPoints.replies(r -> r instanceof Nack nack ? emptyPromise(nack) : r))),
        new Mutant(
            "any-promised-value", "a new leader proposes the first vote reported, not that of"
                + " the highest ballot",
            "the value of the highest ballot is safe (D fig. 5, P P1cInv)",
            parts -> parts.register(FirstPromiseWins::new)),
        new Mutant(
            "votes-ignored", "a new leader proposes its own values although votes were reported",
            "a value that may be chosen is proposed again (P Phase1c)",
            parts -> read(parts, found -> withVotes(found, found.firstVote(), List.of()))),
        new Mutant(
            "forgotten-filled", "a new leader fills instances that acceptors have forgotten with"
                + " SKIPs",
            "instances that acceptors have forgotten are decided and must be learned",
            parts -> read(
                parts, found -> withVotes(found, InstanceId.FIRST, found.votes()))),
        new Mutant(
            "skip-left-out", "a new leader does not fill gaps between the votes that it finds",
            "a gap is filled with SKIP, otherwise nothing after it is ever delivered (L)",
            ProposerMutants::gapsStay),
        new Mutant(
            "deposed-goes-on", "a proposer ignores refusals and higher ballots",
            "(abort, .) ends a ballot (D fig. 6)",
            ProposerMutants::deaf));
  }

  private static Promise emptyPromise(Nack nack) {
    return new Promise(
        nack.ballot(), nack.incarnation(), true, InstanceId.FIRST, InstanceId.FIRST, Era.ZERO,
        Era.ZERO, Map.of(), List.of());
  }

  private static Committed withVotes(Committed c, InstanceId firstVote, List<Vote> votes) {
    return new Committed(
        c.ballot(), firstVote, c.holder(), c.decidedBelow(), c.active(), c.adopted(),
        c.configurations(), votes);
  }

  /** Changes the results of reads. */
  private static NodeParts read(NodeParts parts, UnaryOperator<Committed> change) {
    return parts.register(register -> new ForwardingRegister(register) {
      @Override
      public void onEvent(Consumer<RegisterEvent> receiver) {
        inner.onEvent(event -> receiver.accept(
            event instanceof ReadEnded read && read.outcome() instanceof Committed committed
                ? new ReadEnded(change.apply(committed)) : event));
      }
    });
  }

  private static NodeParts deaf(NodeParts parts) {
    return parts
        .register(MutationPoints.replies(reply -> reply instanceof Nack ? null : reply))
        .consensus(consensus -> new ForwardingConsensus(consensus) {
          @Override
          public void onBallotSeen(Ballot seen) {
            if (status() == Status.IDLE) {
              inner.onBallotSeen(seen);
            }
          }
        });
  }

  /** Knows the ballot of the current read or write. */
  private abstract static class Following extends ForwardingRegister {
    protected Ballot reading;
    protected Ballot writing;

    Following(RoundBasedRegister inner) {
      super(inner);
    }

    @Override
    public void read(Ballot ballot, Era era, Configuration configuration, InstanceId first) {
      reading = ballot;
      writing = null;
      inner.read(ballot, era, configuration, first);
    }

    @Override
    public void startBallot(Phase1c phase1c, boolean opens, boolean byWriteQuorum) {
      reading = null;
      writing = phase1c.ballot();
      inner.startBallot(phase1c, opens, byWriteQuorum);
    }
  }

  /** An answer in an earlier ballot also counts in the next one. */
  private static final class StalePromise extends Following {
    private final Map<NodeId, Promise> last = new TreeMap<>();

    StalePromise(RoundBasedRegister inner) {
      super(inner);
    }

    @Override
    public void onReply(NodeId from, Reply reply) {
      inner.onReply(from, reply);
      if (reply instanceof Promise promise) {
        last.put(from, promise);
        if (promise.ballot().equals(reading)) {
          List.copyOf(last.keySet()).forEach(this::count);
        }
      }
    }

    private void count(NodeId from) {
      Promise p = last.get(from);
      if (reading != null) {
        inner.onReply(from, AlteredPromises.ballot(p, reading));
      }
    }
  }

  /** An answer in an earlier ballot also counts in the next one. */
  private static final class StaleAck extends Following {
    private final Map<NodeId, Accepted> last = new TreeMap<>();

    StaleAck(RoundBasedRegister inner) {
      super(inner);
    }

    @Override
    public void onReply(NodeId from, Reply reply) {
      inner.onReply(from, reply);
      if (reply instanceof Accepted accepted) {
        last.put(from, accepted);
        if (accepted.ballot().equals(writing)) {
          List.copyOf(last.keySet()).forEach(this::count);
        }
      }
    }

    private void count(NodeId from) {
      Accepted a = last.get(from);
      if (writing != null) {
        inner.onReply(from, new Accepted(writing, a.incarnation(), a.upTo()));
      }
    }
  }

  /** Lowers the ballots of votes that arrive later, so that the first vote wins. */
  private static final class FirstPromiseWins extends Following {
    private Ballot last;
    private long promises;

    FirstPromiseWins(RoundBasedRegister inner) {
      super(inner);
    }

    @Override
    public void onReply(NodeId from, Reply reply) {
      if (reply instanceof Promise promise && promise.ballot().equals(reading)) {
        promises = reading.equals(last) ? promises + 1 : 0;
        last = reading;
        inner.onReply(from, aged(promise));
      } else {
        inner.onReply(from, reply);
      }
    }

    private Promise aged(Promise p) {
      Ballot age = new Ballot(Ballot.MAX_N - promises, p.ballot().proposer(), 0);
      List<Vote> votes = p.votes().stream()
          .map(vote -> new Vote(vote.instance(), age, vote.value())).toList();
      return AlteredPromises.votes(p, votes);
    }
  }

  /** Gaps are rare. So this loses the first copy of some 2a's, which breaks no rule by itself. */
  private static NodeParts gapsStay(NodeParts parts) {
    Map<InstanceId, Integer> lost = new TreeMap<>();
    return parts
        .effects(MutationPoints.sent(message -> message instanceof Accept accept
            && accept.first().number() % 4 == 0
            && lost.merge(accept.first(), 1, Integer::sum) <= 1 ? null : message))
        .register(inner -> new GapsStay(inner, parts.context().effects()));
  }

  /** Proposes the values after a gap at their instances, but never fills the gap. */
  private static final class GapsStay extends ForwardingRegister {
    private final Effects effects;
    private Phase1c whole;
    private int gap;

    GapsStay(RoundBasedRegister inner, Effects effects) {
      super(inner);
      this.effects = effects;
    }

    @Override
    public void startBallot(Phase1c phase1c, boolean opens, boolean byWriteQuorum) {
      whole = phase1c;
      gap = phase1c.safeValues().indexOf(Value.SKIP);
      if (gap < 0) {
        inner.startBallot(phase1c, opens, byWriteQuorum);
        return;
      }
      inner.startBallot(
          new Phase1c(phase1c.ballot(), phase1c.era(), phase1c.configuration(),
              phase1c.firstUndecided(), phase1c.safeValues().subList(0, gap)),
          opens, byWriteQuorum);
      for (int i = gap; i < phase1c.safeValues().size(); i++) {
        if (!phase1c.safeValues().get(i).equals(Value.SKIP)) {
          write(phase1c.firstUndecided().plus(i), phase1c.safeValues().get(i));
        }
      }
    }

    @Override
    public void write(InstanceId instance, Value value) {
      if (gap < 0) {
        inner.write(instance, value);
        return;
      }
      Accept after = new Accept(whole.ballot(), instance, List.of(value), InstanceId.NONE);
      for (NodeId id : whole.configuration().acceptors()) {
        effects.sendNow(id, after);
      }
    }
  }
}
