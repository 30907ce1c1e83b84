package io.synod.testkit.contracts;

import static io.synod.testkit.contracts.LayerTestCluster.N1;
import static io.synod.testkit.contracts.LayerTestCluster.N2;
import static io.synod.testkit.contracts.LayerTestCluster.N3;
import static io.synod.testkit.contracts.LayerTestCluster.N4;
import static io.synod.testkit.contracts.RegisterContract.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.consensus.RoundBasedConsensus;
import io.synod.api.event.RegisterEvent.Chosen;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.Prepare;
import io.synod.api.message.RegisterMessage.Request;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Phase1c;
import io.synod.api.model.Reconfigure;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.consensus.ClassicPaxosPlugin;
import io.synod.register.VolatileRegisterPlugin;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.Variants;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What makes the built-in modules fast, although no contract demands it. */
class BuiltInHabitsTest {
  private final Variant variant = new Variants().multiPaxos();
  private final LayerTestCluster<RegisterNode> world =
      new LayerTestCluster<>(variant, 3, 1, RegisterNode::new);
  private final RegisterNode n1 = world.node(N1);

  @Test
  void eachAcceptorGetsTheNextWriteAtOnceWithTheLastDecision() {
    RegisterContract.opened(world, value(1));
    n1.register().decided(InstanceId.FIRST);
    n1.register().write(InstanceId.of(2), value(2));
    assertThat(n1.register().flush()).isTrue();
    assertThat(world.inFlight()).hasSize(3)
        .allMatch(sent -> ((Accept) sent.message()).decided().equals(InstanceId.FIRST));
  }

  @Test
  void votesInTheBallotBeforeAChangeOfEraStillCount() {
    Ballot before = RegisterContract.opened(world);
    world.hold(sent -> !((RegisterMessage) sent.message()).ballot().equals(before));
    n1.write(1, value(1));
    n1.startBallot(new Phase1c(n1.nextBallot(), Era.ZERO.next(), world.members(N1, N2, N4),
        InstanceId.FIRST, List.of(value(1))), true);
    world.run();
    assertThat(n1.told()).endsWith(new Chosen(before, InstanceId.FIRST));
  }

  @Test
  void theAcceptorAnswersEachRequestAtOnceAndWritesAtMostOneRecord() {
    Ballot ballot = n1.ballot(1);
    for (Plugins.Register plugin : List.of(variant.register(), new VolatileRegisterPlugin())) {
      AcceptorHarness bench = new AcceptorHarness(plugin, Settings.DEFAULTS);
      bench.acceptor().confirmFirstStore(true);
      for (Request request : List.of(new Prepare(ballot, Era.ZERO, InstanceId.FIRST),
          new StartBallot(new Phase1c(
              ballot, Era.ZERO, AcceptorHarness.THREE, InstanceId.FIRST, List.of(value(1)))),
          new Accept(ballot, InstanceId.of(5), List.of(value(5)), InstanceId.NONE))) {
        assertThat(bench.ask(request)).hasSize(1);
      }
      assertThat(bench.journal()).hasSize(plugin.stable() ? 3 : 0);
      assertThat(bench.now()).isZero();
    }
  }

  @Test
  void aLeaderEntersTheNextEraWithoutANewNumberOrATimer() {
    for (Variant mode : List.of(variant, variant.with(new ClassicPaxosPlugin()))) {
      LayerTestCluster<ConsensusNode> led = ConsensusContract.led(mode);
      RoundBasedConsensus leader = led.node(N1).consensus();
      Ballot before = leader.ballot().orElseThrow();
      led.node(N1).propose(new Reconfigure(Era.ZERO, led.members(N1, N3, N4)).encode());
      led.run();
      assertThat(leader.era()).isEqualTo(Era.ZERO.next());
      assertThat(leader.ballot().orElseThrow()).matches(before::sameLeader);
    }
  }

  @Test
  void aLeaderNeedsNoTimerProposesNothingUnaskedAndKeepsTheOrderOfMessages() {
    var cluster = new LayerTestCluster<>(variant, 3, 0, BroadcastNode::new);
    BroadcastNode leader = cluster.node(N1);
    cluster.lose(sent -> sent.touches(N2));
    leader.lead(true);
    cluster.run();
    assertThat(leader.broadcast().leading()).isTrue();
    cluster.settle();
    assertThat(leader.broadcast().leadingSince()).isEmpty();
    IntStream.range(0, 50).forEach(leader::broadcast);
    cluster.settle();
    assertThat(cluster.node(N3).numbers()).hasSize(50).isSorted();
  }
}
