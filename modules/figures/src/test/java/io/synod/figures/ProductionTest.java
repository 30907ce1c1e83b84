package io.synod.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.Nack;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.message.RegisterMessage.Reply;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Member;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Role;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Quorums;
import io.synod.figures.PCon.Phase2b;
import io.synod.quorum.MajorityPlugin;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The acceptor and the proposer of production in all states of the small model of {@link PCon},
 * with the same invariants: 3 acceptors, 2 values, and 3 ballots or, where that is quick, 2.
 */
class ProductionTest {
  private static final Member N1 = Member.initial("n1", "h:1");
  private static final Member N2 = Member.initial("n2", "h:2");
  private static final Member N3 = Member.initial("n3", "h:3");
  private static final Configuration THREE = new Configuration(List.of(N1, N2, N3), "majority");
  private static final Value A = Value.of(new byte[] {1, 'a'});
  private static final Value B = Value.of(new byte[] {1, 'b'});

  private final Map<Configuration, QuorumSystem> systems = new HashMap<>();
  private final Set<Object> seen = new HashSet<>();
  private final Set<Phase2b> votes = new HashSet<>();
  private int processes = 3;

  private QuorumSystem quorums(Configuration configuration) {
    return systems.computeIfAbsent(configuration, new Quorums(name -> new MajorityPlugin()));
  }

  /** {@code network} changes what is sent, or loses it. */
  private Explorer explorer(
      Configuration initial, List<Value> values, BiFunction<NodeId, Message, Message> network) {
    ProductionView view = new ProductionView(initial, values);
    return new Explorer(processes, (channels, judge) ->
        new ProductionNode(channels, initial, this::quorums, network))
        .ignore(NodeContext.class, QuorumSystem.class, ProductionTest.class)
        .values(Message.class, Configuration.class, Phase1c.class, Vote.class, Ballot.class)
        .answers(Promise.class, BallotStarted.class, Accepted.class)
        .check(ProductionView.Node::of, views -> {
          // What the function above has made of each node.
          @SuppressWarnings("unchecked")
          List<ProductionView.Node> nodes = (List<ProductionView.Node>) (List<?>) views;
          for (int i = 1; i <= 2; i++) {
            check(view.at(InstanceId.of(i), nodes), view.closed(nodes));
          }
        });
  }

  private void check(PCon state, Set<Integer> closed) {
    if (seen.add(List.of(state.values(), closed))) {
      assertThat(new PConInvariants(state, closed).violated()).as("%s", state).isEmpty();
      state.msgs.stream().filter(Phase2b.class::isInstance).forEach(m -> votes.add((Phase2b) m));
    }
  }

  /** What else acceptors answer only tells a proposer what is decided, or that it is too late. */
  private static Message promises(NodeId to, Message message) {
    return message instanceof Reply && !(message instanceof Promise) ? null : message;
  }

  @Tag("exhaustive")
  @Test
  void invariantsHoldInEveryStateOfTwoBallots() {
    assertThat(explorer(THREE, List.of(A, B), ProductionTest::promises)
        .<ProductionNode>call(1, "lead and propose a", node -> node.lead(A))
        .<ProductionNode>call(2, "lead and propose b", node -> node.lead(B))
        .explore()).isGreaterThan(10_000);
  }

  @Test
  @Tag("exhaustive")
  void invariantsHoldInEveryStateOfThreeBallots() {
    assertThat(explorer(THREE, List.of(A, B), ProductionTest::promises)
        .<ProductionNode>call(1, "lead and propose a", node -> node.lead(A))
        .<ProductionNode>call(2, "lead and propose b", node -> node.lead(B))
        .<ProductionNode>call(3, "lead and propose a", node -> node.lead(A))
        .explore()).isGreaterThan(100_000);
  }

  private static Message withoutVotes(NodeId to, Message message) {
    return message instanceof Promise p
        ? new Promise(p.ballot(), p.incarnation(), p.firstStore(), p.firstVote(), p.decidedBelow(),
            p.active(), p.adopted(), p.configurations(), List.of())
        : promises(to, message);
  }

  @Test
  void acceptorsThatReportNoVotesAreFound() {
    Explorer explorer = explorer(THREE, List.of(A, B), ProductionTest::withoutVotes)
        .<ProductionNode>call(1, "lead and propose a", node -> node.lead(A))
        .<ProductionNode>call(2, "lead and propose b", node -> node.lead(B));
    assertThatThrownBy(explorer::explore).hasMessageContaining("P1bInv");
  }

  private static Member store(Member member) {
    int number = ProductionNode.process(member.id());
    return new Member(
        member.id(), new Incarnation(number), URI.create("node://h:" + number), Role.ACCEPTOR);
  }

  /** n1 leads, and changes the acceptors before it proposes a; n2 may lead at any time. */
  private Explorer change(List<Member> before, List<Member> after) {
    Configuration first = new Configuration(before, "majority");
    Value change = new Reconfigure(Era.ZERO, new Configuration(after, "majority")).encode();
    return explorer(first, List.of(A, B, change, Value.SKIP),
        (to, message) -> to.equals(N1.id()) && !(message instanceof Nack)
            ? message : promises(to, message))
        .<ProductionNode>call(1, "lead, change and propose a", node -> node.lead(change, A))
        .<ProductionNode>call(2, "lead and propose b", node -> node.lead(B));
  }

  @Tag("exhaustive")
  @Test
  void invariantsHoldInEveryStateWhenAllAcceptorsAreReplaced() {
    assertThat(change(List.of(N1), List.of(store(N2), store(N3))).explore()).isGreaterThan(500);
    newAcceptorsHaveVoted();
  }

  private void newAcceptorsHaveVoted() {
    assertThat(votes).anyMatch(vote -> vote.acc() == 2);
  }

  @Tag("exhaustive")
  @Test
  void invariantsHoldInEveryStateWhenOneAcceptorIsReplaced() {
    assertThat(change(List.of(N1, N2), List.of(N2, store(N3))).explore()).isGreaterThan(1_000);
    newAcceptorsHaveVoted();
  }

  /** Three ballots: those of n1 before and after the change, and that of n2. */
  @Test
  @Tag("exhaustive")
  void invariantsHoldInEveryStateWhenOneOfThreeAcceptorsIsReplaced() {
    processes = 4;
    Member n4 = store(Member.initial("n4", "h:4"));
    assertThat(change(List.of(N1, N2, N3), List.of(N2, N3, n4)).explore()).isGreaterThan(500_000);
    assertThat(votes).as("of n4").anyMatch(vote -> vote.acc() == 3);
  }
}
