package io.synod.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.consensus.RoundBasedConsensus.Status;
import io.synod.api.event.ConfigurationActivated;
import io.synod.api.event.ConsensusEvent;
import io.synod.api.message.BroadcastMessage.Decisions;
import io.synod.api.message.Message;
import io.synod.api.message.ReconfigMessage.ConfigurationActive;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.Nack;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.Request;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Quorums;
import io.synod.api.storage.DurableRecord.Promised;
import io.synod.quorum.WeightedPlugin;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The rule that a pending era may be replaced, in all states of the production acceptor and
 * proposer. In era 0, n1 decides alone. It gives the vote to n2, and to n3, which never learns the
 * log: an auxiliary whose messages are never held back. It then replaces that era as soon as it
 * may. At any time n2 may take over. From an earlier try, it has a vote that was not chosen.
 */
class PendingEraTest {
  private static final Era PENDING = new Era(1);
  private static final Configuration FIRST = configuration("n1=1,n2=0", 1, 2);
  private static final Configuration PROMOTED = configuration("n1=1,n2=1,n3=1", 1, 2, 3);
  private static final Configuration ONLY_N1 = configuration("n1=1", 1);
  private static final Configuration ONLY_N2 = configuration("n2=1", 2);
  private static final NodeId N1 = ProductionNode.id(1);
  private static final int INSTANCES = 3;
  private static final Value A = Value.of(new byte[] {1, 'a'});
  private static final Value B = Value.of(new byte[] {1, 'b'});

  private final Map<Configuration, QuorumSystem> systems = new HashMap<>();
  private final Set<String> happened = new HashSet<>();

  /** The acceptors that get no request of n1. */
  private final Set<NodeId> away = new HashSet<>();

  /** When the leader proposes to replace the pending era. */
  private enum Rule { PRODUCTION, AT_ONCE }

  private static Configuration configuration(String weights, int... nodes) {
    List<Member> members =
        IntStream.of(nodes).mapToObj(n -> Member.initial("n" + n, "h:" + n)).toList();
    return new Configuration(members, "weighted:" + weights);
  }

  private QuorumSystem quorums(Configuration configuration) {
    return systems.computeIfAbsent(configuration, new Quorums(name -> new WeightedPlugin()));
  }

  /**
   * A refusal only makes a leader stop. In era 0, n1 needs no other acceptor. The writes of n2 need
   * not be sent, because they count as decided at once.
   */
  private Message useful(NodeId to, Message message) {
    boolean useless = message instanceof Nack;
    if (message instanceof Request request) {
      useless = request.ballot().proposer().equals(N1)
          ? request.ballot().k() == 0 && !to.equals(N1) || away.contains(to)
          : !(request instanceof Prepare);
    }
    return useless ? null : message;
  }

  /** Adds what the learner does: it keeps the log, and tells n2 of decisions and active eras. */
  private final class LogNode extends ProductionNode {
    private final int process;
    private final Consumer<Object> judge;
    private final Configuration next;
    private final Rule rule;
    private boolean replaced;

    LogNode(Channels channels, Consumer<Object> judge, Configuration next, Rule rule) {
      super(channels, FIRST, PendingEraTest.this::quorums, PendingEraTest.this::useful);
      this.process = channels.self();
      this.judge = judge;
      this.next = next;
      this.rule = rule;
      Ballot earlier = new Ballot(1, id(2), 0);
      acceptor().confirmFirstStore(true);
      acceptor().recover(new Promised(earlier));
      if (process == 2) {
        acceptor().onRequest(id(2),
            new StartBallot(new Phase1c(earlier, Era.ZERO, FIRST, InstanceId.FIRST, List.of(B))));
      }
      proposer.onBallotSeen(earlier);
      if (process == 1) {
        lead(new Reconfigure(Era.ZERO, PROMOTED).encode());
      }
    }

    @Override
    public void receive(int from, Object message) {
      if (message instanceof Decisions decisions) {
        proposer.onBallotSeen(decisions.ballot());
        decisions.values().stream().skip(decided.size()).forEach(this::append);
        proposer.onDecided(InstanceId.of(decided.size()));
      } else if (message instanceof ConfigurationActive active) {
        configurations.activate(active.era(), active.configuration());
      }
      super.receive(from, message);
      if (process == 1 && !replaced && proposer.status() == Status.READY
          && proposer.era().equals(PENDING) && configurations.active().compareTo(PENDING) < 0
          && (rule == Rule.AT_ONCE || proposer.mayReplacePendingEra(next))) {
        replaced = true;
        proposer.propose(new Reconfigure(PENDING, next).encode());
        proposer.flush();
      }
    }

    @Override
    void handle(ConsensusEvent event) {
      if (event instanceof ConsensusEvent.Decided e) {
        e.values().forEach(this::append);
        if (process == 1) {
          sendNow(id(2), new Decisions(
              e.ballot(), InstanceId.FIRST, decided, InstanceId.of(decided.size())));
        }
        proposer.resume();
      } else {
        if (event instanceof ConfigurationActivated e && process == 1) {
          sendNow(id(2), new ConfigurationActive(e.era(), e.configuration()));
        }
        super.handle(event);
        if (event instanceof ConsensusEvent.Ready && process == 1) {
          proposer.propose(A); // may be chosen in era 0, behind the change
        }
      }
    }

    /** Whatever the 1c of n2 allows may be decided: its safe values, and b after them. */
    @Override
    public void sendNow(NodeId to, Message message) {
      if (process == 2 && message instanceof StartBallot start) {
        happened.add("n2 opens era " + start.phase1c().era());
        Iterator<Value> safe = start.phase1c().safeValues().iterator();
        for (long i = start.phase1c().firstUndecided().number(); i <= INSTANCES; i++) {
          judge.accept(new Vote(InstanceId.of(i), Ballot.BOTTOM, safe.hasNext() ? safe.next() : B));
        }
      }
      super.sendNow(to, message);
    }

    private void append(Value value) {
      decided.add(value);
      judge.accept(new Vote(InstanceId.of(decided.size()), Ballot.BOTTOM, value));
      acceptor().discardVotesUpTo(InstanceId.of(decided.size()));
      if (configurations.decided(value)) {
        Era ended = Reconfigure.decode(value).expected();
        if (configurations.active().compareTo(ended) < 0) {
          happened.add("replaced");
        }
        configurations.known(ended)
            .ifPresent(known -> configurations.activate(ended, known, events.to(this::handle)));
      }
    }
  }

  private int explore(Configuration next, Rule rule) {
    return new Explorer(3, (channels, judge) -> new LogNode(channels, judge, next, rule))
        .ignore(NodeContext.class, QuorumSystem.class, PendingEraTest.class)
        .values(Message.class, Configuration.class, Phase1c.class, Vote.class, Ballot.class)
        .answers(Promise.class, BallotStarted.class, Accepted.class)
        .<LogNode>call(2, "lead and propose b", node -> node.lead(B))
        .explore(new Agreement(Map.of()));
  }

  @Test
  @Tag("exhaustive")
  void agreementHoldsWhenTheLeaderContinuesWithoutTheFailedAcceptor() {
    away.add(ProductionNode.id(2));

    assertThat(explore(ONLY_N1, Rule.PRODUCTION)).isGreaterThan(100_000);
    assertThat(happened).contains("replaced");
  }

  @Test
  @Tag("exhaustive")
  void agreementHoldsWhenTheAcceptorThatWasBehindContinuesAlone() {
    assertThat(explore(ONLY_N2, Rule.PRODUCTION)).isGreaterThan(100_000);
    assertThat(happened).contains("replaced", "n2 opens era 2");
  }

  @Test
  @Tag("exhaustive")
  void aLeaderThatDoesNotWaitForThePrefixIsFound() {
    away.add(ProductionNode.id(2));

    assertThatThrownBy(() -> explore(ONLY_N2, Rule.AT_ONCE)).hasMessageContaining("agreement");
  }
}
