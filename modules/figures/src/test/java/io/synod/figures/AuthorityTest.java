package io.synod.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.BallotStarted;
import io.synod.api.message.RegisterMessage.Promise;
import io.synod.api.model.Authority;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.Member;
import io.synod.api.model.Phase1c;
import io.synod.api.model.QuorumSystem;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import io.synod.api.model.Vote;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Quorums;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.reconfig.ForwardingConfigurationSource;
import io.synod.figures.ChangingNode.Plan;
import io.synod.quorum.WriteAllPlugin;
import io.synod.reconfig.master.MasterState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The rule that only the authority of an era hands over, in all states of the production acceptor,
 * proposer and configuration source. n1 changes the authority. At any time n2 may take over, while
 * n1 goes on as an old leader, or crashes and leads again. Requests to the master may take effect
 * late, twice or never. Each era has one acceptor that counts, so no quorum hides a mistake.
 */
class AuthorityTest {
  private static final Value A = Value.of(new byte[] {1, 'a'});
  private static final Value B = Value.of(new byte[] {1, 'b'});
  private static final Configuration AT_N1 = votingAt(1);
  private static final Configuration AT_N2 = votingAt(2);

  private final Map<Configuration, QuorumSystem> systems = new HashMap<>();
  private final Set<String> happened = new HashSet<>();
  private UnaryOperator<ConfigurationSource> sources = source -> source;
  private UnaryOperator<MasterState> whenOpened = state -> state;

  private static Configuration votingAt(int node) {
    Member voter = Member.initial("n" + node, "h:" + node);
    return new Configuration(List.of(voter), "all");
  }

  private static Map<Era, Configuration> chain(Configuration... successors) {
    Map<Era, Configuration> chain = new TreeMap<>();
    for (Configuration next : successors) {
      chain.put(new Era(chain.size()), next);
    }
    return chain;
  }

  private final class World implements ChangingNode.World {
    @Override
    public QuorumSystem quorums(Configuration configuration) {
      return systems.computeIfAbsent(configuration, new Quorums(name -> new WriteAllPlugin()));
    }

    @Override
    public void happened(String what) {
      happened.add(what);
    }
  }

  /** n2 has the vote in era 0, and n1 leads. */
  private Explorer explorer(
      Authority founding, Map<Era, Configuration> ofN1, Map<Era, Configuration> ofN2) {
    World world = new World();
    List<Plan> plans = List.of(
        new Plan(AT_N2, founding, ofN1, A, sources), new Plan(AT_N2, founding, ofN2, B, sources));
    return new Explorer(3, (channels, judge) -> {
      if (channels.self() == channels.n()) {
        return new ExploredMaster(channels, whenOpened);
      }
      ChangingNode node = new ChangingNode(channels, judge, world, plans.get(channels.self() - 1));
      if (channels.self() == 1) {
        node.lead();
      }
      return node;
    }).ignore(NodeContext.class, QuorumSystem.class, AuthorityTest.class, World.class, Plan.class)
        .values(Message.class, Configuration.class, Phase1c.class, Vote.class, Ballot.class)
        .answers(Promise.class, BallotStarted.class, Accepted.class,
            ExploredMaster.Exchange.class, ExploredMaster.Exchanged.class);
  }

  private static int withRival(Explorer explorer) {
    return explorer.<ChangingNode>call(2, "lead", ChangingNode::lead)
        .explore(new Agreement(Map.of()));
  }

  private static int withCrash(Explorer explorer) {
    return explorer.<ChangingNode>call(1, "crash and lead", ChangingNode::crashAndLead)
        .explore(new Agreement(Map.of()));
  }

  /** The log hands over to the master, which replaces the acceptor and hands back. */
  private Explorer enterAndLeave() {
    return explorer(Authority.LOG,
        chain(AT_N2.authority(Authority.MASTER), AT_N1.authority(Authority.LOG)), Map.of());
  }

  /** n1 wants to leave the master, and n2 wants another era from it. */
  private Explorer leaveOrStay() {
    return explorer(Authority.MASTER, chain(AT_N1.authority(Authority.LOG)), chain(AT_N2));
  }

  /** The closed key is opened again. */
  private Explorer leaveAndEnter() {
    return explorer(Authority.MASTER, chain(AT_N2.authority(Authority.LOG),
        AT_N2.authority(Authority.MASTER), AT_N1.authority(Authority.MASTER)), Map.of());
  }

  /** A node reads an era that names the master without telling the master of its ballot. */
  private static final class Unregistered extends ForwardingConfigurationSource {
    Unregistered(ConfigurationSource inner) {
      super(inner);
    }

    @Override
    public void registerAtMaster(Ballot ballot, Consumer<MasterReply> then) {
      then.accept(new MasterReply(Ballot.BOTTOM, active()));
    }
  }

  /** A leader that leaves the master does not close the key. */
  private static final class LeavesKeyOpen extends ForwardingConfigurationSource {
    LeavesKeyOpen(ConfigurationSource inner) {
      super(inner);
    }

    @Override
    public void requestNext(Reconfigure change, Ballot ballot, Consumer<MasterReply> then) {
      if (decidedByLog(change.configuration())) {
        decided(change.encode());
        then.accept(new MasterReply(ballot, active()));
      }
    }
  }

  @Tag("exhaustive")
  @Test
  void agreementHoldsWhenOneLeaderLeavesTheMasterAndAnotherStays() {
    assertThat(withRival(leaveOrStay())).isGreaterThan(1000);
    assertThat(happened).contains("n1 decides in era 1", "n2 decides in era 1");
  }

  @Test
  @Tag("exhaustive")
  void agreementHoldsWhenARivalTakesOverAtAnyStep() {
    assertThat(withRival(enterAndLeave())).isGreaterThan(5000);
    assertThat(happened).contains("n1 decides in era 2", "n2 decides in era 0",
        "n2 decides in era 1", "n2 decides in era 2");
  }

  @Test
  @Tag("exhaustive")
  void agreementHoldsWhenTheLeaderCrashesAtAnyStep() {
    assertThat(withCrash(enterAndLeave())).isGreaterThan(1000);
    assertThat(happened).contains("n1 decides in era 2");
  }

  @Test
  @Tag("exhaustive")
  void agreementHoldsWithACrashAndARivalWhileTheClusterLeaves() {
    assertThat(withRival(leaveOrStay().<ChangingNode>call(1, "crash", ChangingNode::crashAndLead)))
        .isGreaterThan(5000);
    assertThat(happened).contains("n1 decides in era 1", "n2 decides in era 1");
  }

  @Test
  @Tag("exhaustive")
  void agreementHoldsWhenTheClusterEntersAgain() {
    assertThat(withRival(leaveAndEnter())).isGreaterThan(50_000);
    assertThat(happened).contains("n1 decides in era 3", "n2 decides in era 2");
  }

  @Test
  @Tag("exhaustive")
  void aLeaderThatDoesNotRegisterForAnEraInTheVotesIsFound() {
    sources = Unregistered::new;
    assertThatThrownBy(() -> withRival(enterAndLeave())).hasMessageContaining("agreement");
  }

  @Test
  @Tag("exhaustive")
  void aKeyThatIsOpenedWithoutTheHighestBallotIsFound() {
    whenOpened = state -> new MasterState(Ballot.BOTTOM, state.eras());
    assertThatThrownBy(() -> withRival(enterAndLeave())).hasMessageContaining("agreement");
  }

  @Test
  void aKeyThatIsNotClosedIsFound() {
    sources = LeavesKeyOpen::new;
    assertThatThrownBy(() -> withRival(
        explorer(Authority.MASTER, chain(AT_N1.authority(Authority.LOG)), Map.of())))
        .hasMessageContaining("agreement");
  }
}
