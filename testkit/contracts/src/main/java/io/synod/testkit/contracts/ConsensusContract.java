package io.synod.testkit.contracts;

import static io.synod.testkit.contracts.LayerTestCluster.N1;
import static io.synod.testkit.contracts.LayerTestCluster.N2;
import static io.synod.testkit.contracts.LayerTestCluster.N3;
import static io.synod.testkit.contracts.LayerTestCluster.N4;
import static io.synod.testkit.contracts.RegisterContract.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.consensus.RoundBasedConsensus.Status;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Accepted;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import io.synod.api.plugin.ForwardingPlugin;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.api.reconfig.ConfigurationSource;
import io.synod.api.reconfig.ConfigurationSource.MasterReply;
import io.synod.api.reconfig.ForwardingConfigurationSource;
import io.synod.quorum.WriteAllPlugin;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.Variants;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;

/**
 * The properties of every round-based consensus (Deconstructing Paxos, §3.2), over the built-in
 * register and acceptors: validity, agreement, termination, and what
 * {@link io.synod.api.consensus.RoundBasedConsensus} promises. The test of a plugin extends this
 * class and provides the plugin.
 */
public abstract class ConsensusContract extends PluginContract {
  private static final int SEEDS = 100;
  private static final int STEPS = 500;

  private final Variant builtIn = new Variants().multiPaxos();

  /** The plugin under test. */
  protected abstract Plugins.Consensus plugin();

  final Plugins.Consensus tested() {
    return injected(plugin());
  }

  /** Settings for the plugin. */
  protected Settings settings() {
    return Settings.DEFAULTS;
  }

  /** The quorum system of the layers below. */
  protected Plugins.Quorum quorum() {
    return builtIn.quorum();
  }

  private Variant variant() {
    return builtIn.with(settings()).with(tested()).with(injected(quorum()));
  }

  /** Three initial members and one other process. */
  private LayerTestCluster<ConsensusNode> world() {
    return new LayerTestCluster<>(variant(), 3, 1, ConsensusNode::new);
  }

  private LayerTestCluster<ConsensusNode> led() {
    return led(variant());
  }

  /** n1 is the only leader. */
  static LayerTestCluster<ConsensusNode> led(Variant variant) {
    LayerTestCluster<ConsensusNode> world =
        new LayerTestCluster<>(variant, 3, 1, ConsensusNode::new);
    world.node(N1).lead();
    world.settle();
    assertThat(world.node(N1).isReady()).isTrue();
    return world;
  }

  /**
   * The proposed values, and the processes after a run with random loss, duplication, order of
   * messages and competing leaders.
   */
  private record Run(LayerTestCluster<ConsensusNode> world, List<Value> proposed) {
    static Run of(LayerTestCluster<ConsensusNode> world, long seed) {
      Run run = new Run(world, new ArrayList<>());
      Random dice = new Random(seed);
      for (int i = 0; i < STEPS; i++) {
        run.step(dice, world.all().get(dice.nextInt(3)));
      }
      return run;
    }

    private void step(Random dice, ConsensusNode node) {
      int what = dice.nextInt(100);
      if (what < 3) {
        node.lead();
      } else if (what < 15 && node.isReady()) {
        proposed.add(value(proposed.size() + 1));
        node.propose(proposed.get(proposed.size() - 1));
      } else {
        world.adversary(dice);
      }
    }
  }

  /** Checks a property on many runs. The property returns how many facts it has checked. */
  private void runs(ToIntFunction<Run> property) {
    SeedReporter.checkSeeds(SEEDS, SEEDS / 2, seed -> property.applyAsInt(Run.of(world(), seed)));
  }

  @Test
  void agreementNoTwoProcessesDecideDifferently() {
    runs(run -> {
      List<Value> longest = List.of();
      int twice = 0;
      for (ConsensusNode node : run.world().all()) {
        int common = Math.min(longest.size(), node.decided().size());
        assertThat(node.decided().subList(0, common)).isEqualTo(longest.subList(0, common));
        longest = node.decided().size() > longest.size() ? node.decided() : longest;
        twice += common;
      }
      return twice;
    });
  }

  @Test
  void validityOnlyProposedValuesAreDecidedAndOnce() {
    runs(run -> {
      int real = 0;
      for (ConsensusNode node : run.world().all()) {
        List<Value> decided = node.decided().stream().filter(v -> !v.equals(Value.SKIP)).toList();
        assertThat(run.proposed()).containsAll(decided);
        assertThat(decided).doesNotHaveDuplicates();
        real += decided.size();
      }
      return real;
    });
  }

  @Test
  void aProposerAbortsOnlyBecauseOfAHigherBallot() {
    runs(run -> {
      int count = 0;
      for (ConsensusNode node : run.world().all()) {
        assertThat(node.deposed()).allSatisfy(
            each -> assertThat(each.higher().proposer()).isNotEqualTo(node.id()));
        count += node.deposed().size();
      }
      return count;
    });
  }

  @Test
  void terminationOneProposerWithAMajorityDecidesAllValues() {
    LayerTestCluster<ConsensusNode> world = led();
    world.lose(sent -> sent.touches(N3));
    List<Value> proposed = new ArrayList<>();
    for (int i = 1; i <= 20; i++) {
      proposed.add(value(i));
      world.node(N1).propose(value(i));
    }
    assertThat(world.node(N1).consensus().inFlight()).isEqualTo(20);
    world.pass(10_000);
    assertThat(world.node(N1).decided()).isEqualTo(proposed);
    assertThat(world.node(N1).consensus().inFlight()).isZero();
    assertThat(world.node(N1).deposed()).isEmpty();
    assertThat(world.node(N1).isReady()).isTrue();
  }

  @Test
  void nothingIsDecidedWithoutAMajority() {
    LayerTestCluster<ConsensusNode> world = led();
    world.hold(LayerTestCluster.Sent::remote);
    world.node(N1).propose(value(1));
    world.settle();
    assertThat(world.node(N1).decided()).isEmpty();
    world.heal();
    world.settle();
    assertThat(world.node(N1).decided()).containsExactly(value(1));
  }

  @Test
  void theNextLeaderProposesValuesThatMayBeChosen() {
    LayerTestCluster<ConsensusNode> world = led();
    world.hold(sent -> sent.message() instanceof Accept && !sent.to().equals(N3));
    world.node(N1).propose(value(1));
    world.settle();
    world.lose(sent -> sent.touches(N1));
    ConsensusNode n2 = world.node(N2);
    n2.lead();
    world.settle();
    n2.propose(value(2));
    world.heal();
    world.lose(sent -> sent.touches(N1));
    world.settle();
    assertThat(n2.decided()).as("only n3 had voted for the first")
        .containsExactly(value(1), value(2));
  }

  @Test
  void aHigherBallotEndsLeadershipAndTheNextOneIsHigher() {
    LayerTestCluster<ConsensusNode> world = led();
    ConsensusNode n1 = world.node(N1);
    Ballot own = n1.consensus().ballot().orElseThrow();
    n1.turn(() -> n1.consensus().onBallotSeen(own));
    assertThat(n1.isReady()).as("its own").isTrue();
    Ballot higher = new Ballot(own.n() + 10, N3, 0);
    n1.turn(() -> n1.consensus().onBallotSeen(higher));
    assertThat(n1.consensus().status()).isEqualTo(Status.IDLE);
    assertThat(n1.consensus().ballot()).isEmpty();
    assertThat(n1.deposed()).containsExactly(new ConsensusNode.Deposed(higher, true));
    n1.lead();
    assertThat(n1.consensus().ballot().orElseThrow()).isGreaterThan(higher);
    world.settle();
    assertThat(n1.isReady()).isTrue();
  }

  @Test
  void aProposerUnderAHigherBallotAborts() {
    LayerTestCluster<ConsensusNode> world = led();
    world.lose(sent -> sent.touches(N1));
    world.node(N2).lead();
    world.settle();
    world.node(N1).propose(value(1));
    world.heal();
    world.settle();
    assertThat(world.node(N1).deposed()).hasSize(1);
    assertThat(world.node(N1).deposed().get(0).higher().proposer()).isEqualTo(N2);
    assertThat(world.node(N1).decided()).isEmpty();
  }

  @Test
  void aProposerThatResignsSendsNoMoreProposals() {
    LayerTestCluster<ConsensusNode> world = led();
    ConsensusNode n1 = world.node(N1);
    world.hold(sent -> true);
    n1.propose(value(1));
    world.lose(sent -> true);
    n1.turn(n1.consensus()::resign);
    world.heal();
    world.pass(10_000);
    assertThat(n1.consensus().status()).isEqualTo(Status.IDLE);
    assertThat(n1.consensus().ballot()).isEmpty();
    assertThat(n1.consensus().inFlight()).isZero();
    assertThat(n1.deposed()).as("it gave up by itself").isEmpty();
    assertThat(world.node(N2).acceptor().vote(InstanceId.FIRST)).isNull();
  }

  @Test
  void missingDecisionsMustBeLearnedBeforeProposing() {
    LayerTestCluster<ConsensusNode> world = led();
    world.node(N1).propose(value(1));
    world.node(N1).propose(value(2));
    world.settle();
    List<Value> prefix = world.node(N1).decided();
    List.of(N1, N3).forEach(id -> world.node(id).learn(prefix));
    world.lose(sent -> sent.touches(N1));
    ConsensusNode n2 = world.node(N2);
    n2.lead();
    world.settle();
    assertThat(n2.consensus().status()).isEqualTo(Status.PREPARING);
    assertThat(n2.mustLearn()).endsWith(InstanceId.of(2));
    n2.learn(prefix);
    world.settle();
    assertThat(n2.isReady()).isTrue();
    n2.propose(value(3));
    world.settle();
    assertThat(n2.decided()).containsExactly(value(1), value(2), value(3));
  }

  /** Promises that were already on their way say nothing about what was decided since. */
  @Test
  void leadershipIsConfirmedAfterTheRequest() {
    LayerTestCluster<ConsensusNode> world = led();
    ConsensusNode n1 = world.node(N1);
    AtomicLong request = new AtomicLong();
    n1.turn(() -> request.set(n1.consensus().confirm()));
    world.settle();
    assertThat(n1.confirmed()).as("while it leads").isEqualTo(request.get());
    world.hold(sent -> sent.remote() && sent.to().equals(N1));
    n1.propose(value(1));
    world.settle();
    world.hold(sent -> sent.touches(N1));
    world.node(N2).lead();
    world.settle();
    world.node(N2).propose(value(2));
    world.settle();
    n1.turn(() -> n1.consensus().confirm());
    world.hold(sent -> sent.message() instanceof Prepare);
    world.settle();
    assertThat(n1.confirmed()).isEqualTo(request.get());
    assertThat(n1.consensus().status()).isEqualTo(Status.IDLE);
  }

  @Test
  void aDecidedReconfigureStartsTheNextEraUnderTheSameLeader() {
    LayerTestCluster<ConsensusNode> world = led();
    ConsensusNode n1 = world.node(N1);
    Configuration next = world.members(N1, N3, N4);
    n1.propose(new Reconfigure(Era.ZERO, next).encode());
    n1.propose(value(1));
    world.settle();
    world.all().forEach(node -> node.learn(n1.decided()));
    world.lose(sent -> sent.touches(N2));
    n1.propose(value(2));
    world.settle();
    assertThat(n1.consensus().era()).isEqualTo(Era.ZERO.next());
    assertThat(n1.configurations().active()).isEqualTo(Era.ZERO.next());
    Ballot after = n1.consensus().ballot().orElseThrow();
    assertThat(n1.decided()).endsWith(value(1), value(2));
    assertThat(world.node(N4).acceptor().promised()).isEqualTo(after);
  }

  /** The next era, which a vote may have made, may have votes, too. */
  @Test
  void aNewLeaderReadsTheEraOfAVoteForAReconfigure() {
    LayerTestCluster<ConsensusNode> world = led();
    Configuration next = world.members(N1, N2, N4);
    world.node(N1).propose(new Reconfigure(Era.ZERO, next).encode());
    world.settle();
    world.node(N1).propose(value(1));
    world.lose(sent -> sent.touches(N1));
    ConsensusNode n3 = world.node(N3);
    world.hold(sent -> sent.message() instanceof StartBallot);
    n3.lead();
    world.settle();
    assertThat(world.node(N4).acceptor().promised()).isEqualTo(
        n3.consensus().ballot().orElseThrow());
    world.heal();
    world.settle();
    int common = Math.min(n3.decided().size(), world.node(N1).decided().size());
    assertThat(common).isPositive();
    assertThat(n3.decided().subList(0, common))
        .isEqualTo(world.node(N1).decided().subList(0, common));
  }

  @Test
  void earlierBallotsAreSettledOnlyWhenTheirValuesAreDecided() {
    LayerTestCluster<ConsensusNode> world = led();
    world.node(N1).propose(value(1));
    world.settle();
    ConsensusNode n2 = world.node(N2);
    world.hold(sent -> sent.message() instanceof StartBallot || sent.message() instanceof Accept);
    n2.lead();
    world.settle();
    assertThat(n2.settled().isEmpty() || n2.decided().contains(value(1)))
        .as("a read at n2 would miss a decided value").isTrue();
    world.heal();
    world.settle();
    assertThat(n2.settled()).as("reads must become possible").isNotEmpty();
    assertThat(n2.decided()).startsWith(value(1));
  }

  @Test
  void aValueAfterAGapStaysAtItsInstance() {
    LayerTestCluster<ConsensusNode> world = led();
    Ballot ballot = world.node(N1).consensus().ballot().orElseThrow();
    world.node(N1).crash();
    for (NodeId id : List.of(N2, N3)) {
      world.node(id).hear(N1, new StartBallot(new Phase1c(
          ballot, Era.ZERO, world.initialConfiguration(), InstanceId.FIRST, List.of())));
      world.node(id)
          .hear(N1, new Accept(ballot, InstanceId.of(2), List.of(value(2)), InstanceId.NONE));
    }
    world.node(N2).lead();
    world.settle();
    assertThat(world.node(N2).decided()).startsWith(Value.SKIP, value(2));
  }

  /** A master lets another leader continue after it has read a single one of these acceptors. */
  @Test
  void withAMasterOnlyAWriteQuorumConfirmsLeadership() {
    Variant usual = variant().with(new WriteAllPlugin());
    LayerTestCluster<ConsensusNode> world = led(usual.with(new WithMaster(usual.reconfig())));
    world.lose(sent -> sent.touches(N3));
    ConsensusNode n1 = world.node(N1);
    n1.turn(() -> n1.consensus().confirm());
    world.settle();
    n1.propose(value(1)); // a read for it confirms nothing either
    world.settle();
    assertThat(n1.confirmed()).as("startBallot needs confirmedByWriteQuorum = true").isZero();
    world.heal();
    world.settle();
    assertThat(n1.confirmed()).isPositive();
  }

  @Test
  void aReadQuorumConfirmsNothingOnceAChangeIsWritten() {
    LayerTestCluster<ConsensusNode> world = led(variant().with(new WriteAllPlugin()));
    ConsensusNode n1 = world.node(N1);
    world.hold(sent -> sent.message() instanceof Accepted);
    n1.propose(new Reconfigure(Era.ZERO, world.members(N3, N4)).encode());
    world.settle();
    world.lose(LayerTestCluster.Sent::remote);
    n1.turn(() -> n1.consensus().confirm());
    world.settle();
    assertThat(n1.confirmed()).as("n3 and n4 may already decide without n1").isZero();
  }

  @Test
  void aLeaderThatIsCutOffLosesItsLease() {
    LayerTestCluster<ConsensusNode> world = led();
    world.settleUntil(world.node(N1).consensus()::holdsLease);
    world.lose(sent -> sent.touches(N1));
    world.node(N2).lead();
    world.settleUntil(world.node(N2)::isReady);
    assertThat(world.node(N1).consensus().holdsLease() && world.node(N2).isReady())
        .as("n1 holds a lease while n2 leads").isFalse();
  }

  /** Eras that a master follows, which registers each ballot at once. */
  private static final class WithMaster extends ForwardingPlugin.Reconfig {
    WithMaster(Plugins.Reconfig log) {
      super(log);
    }

    @Override
    public ConfigurationSource create(NodeContext context) {
      return new ForwardingConfigurationSource(inner.create(context)) {
        @Override
        public boolean decidedByLog() {
          return false;
        }

        @Override
        public boolean decidedByLog(Configuration configuration) {
          return false;
        }

        @Override
        public void registerAtMaster(Ballot ballot, Consumer<MasterReply> then) {
          register(ballot, then);
        }
      };
    }
  }
}
