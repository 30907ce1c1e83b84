package io.synod.testkit.contracts;

import static io.synod.testkit.contracts.LayerTestCluster.N1;
import static io.synod.testkit.contracts.LayerTestCluster.N2;
import static io.synod.testkit.contracts.LayerTestCluster.N3;
import static io.synod.testkit.contracts.LayerTestCluster.N4;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.broadcast.TotalOrderBroadcast.SubmitResult;
import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.RegisterMessage;
import io.synod.api.message.RegisterMessage.Accept;
import io.synod.api.message.RegisterMessage.StartBallot;
import io.synod.api.model.Configuration;
import io.synod.api.model.Era;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Reconfigure;
import io.synod.api.model.Value;
import io.synod.api.plugin.Plugins;
import io.synod.api.plugin.Settings;
import io.synod.testkit.simulator.Variant;
import io.synod.testkit.simulator.Variants;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * The properties of every total order broadcast (Deconstructing Paxos, §3.4), over the built-in
 * layers below it: one order without gaps, each message once, and what
 * {@link io.synod.api.broadcast.TotalOrderBroadcast} promises. The test of a plugin extends this
 * class and provides the plugin. There is no election: each test decides which process leads.
 */
public abstract class BroadcastContract extends PluginContract {
  private static final int SEEDS = 40;
  private static final long SETTLED_MS = 20_000;

  private final Variant builtIn = new Variants().multiPaxos();

  /** The plugin under test. */
  protected abstract Plugins.Broadcast plugin();

  final Plugins.Broadcast tested() {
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

  private LayerTestCluster<BroadcastNode> world() {
    return new LayerTestCluster<>(
        builtIn.with(settings()).with(tested()).with(injected(quorum())), 3, 1,
        BroadcastNode::new);
  }

  /** n1 is the only leader. */
  private LayerTestCluster<BroadcastNode> led() {
    LayerTestCluster<BroadcastNode> world = world();
    world.node(N1).lead(true);
    world.settle();
    assertThat(world.node(N1).broadcast().leading()).isTrue();
    return world;
  }

  private static List<Integer> broadcast(LayerTestCluster<BroadcastNode> world, int from, int to) {
    for (int number = from; number < to; number++) {
      assertThat(world.node(N1).broadcast(number)).isEqualTo(SubmitResult.ACCEPTED);
    }
    return IntStream.range(0, to).boxed().toList();
  }

  /** The order is the same everywhere, but need not be the one in which the leader got them. */
  private static void hasDelivered(
      LayerTestCluster<BroadcastNode> world, BroadcastNode node, List<Integer> all) {
    assertThat(node.numbers()).containsExactlyInAnyOrderElementsOf(all)
        .isEqualTo(world.node(N1).numbers());
  }

  /** The first three processes. */
  private static List<BroadcastNode> three(LayerTestCluster<BroadcastNode> world) {
    return world.all().subList(0, 3);
  }

  @Test
  void allNodesDeliverTheMessagesOfALeaderInOneOrder() {
    LayerTestCluster<BroadcastNode> world = led();
    List<Integer> all = broadcast(world, 0, 50);
    world.pass(SETTLED_MS);
    for (BroadcastNode node : three(world)) {
      hasDelivered(world, node, all);
      InstanceId last = InstanceId.of(node.delivered().size());
      assertThat(node.broadcast().delivered()).isEqualTo(last);
      assertThat(node.broadcast().decided()).isEqualTo(last);
    }
  }

  /**
   * Random loss, duplication and order of messages, random leaders, restarts; then no faults and
   * one leader.
   */
  @Test
  void totalOrderWithoutGapsOrDuplicates() {
    SeedReporter.checkSeeds(SEEDS, 10 * SEEDS, seed -> {
      LayerTestCluster<BroadcastNode> world = world();
      List<Integer> taken = BroadcastRun.trouble(world, new Random(seed));
      world.heal();
      three(world).forEach(node -> node.lead(node.id().equals(N2)));
      world.pass(SETTLED_MS);
      List<Integer> order = world.node(N2).numbers();
      assertThat(order).doesNotHaveDuplicates();
      assertThat(taken).as("only messages that were broadcast are delivered").containsAll(order);
      three(world).forEach(
          node -> assertThat(node.delivered()).isEqualTo(world.node(N2).delivered()));
      return order.size();
    });
  }

  @Test
  void onlyAReadyLeaderAcceptsMessages() {
    LayerTestCluster<BroadcastNode> world = world();
    world.hold(LayerTestCluster.Sent::remote);
    BroadcastNode n1 = world.node(N1);
    n1.lead(true);
    world.run();
    assertThat(n1.broadcast().leading()).as("while it prepares").isFalse();
    assertThat(n1.broadcast(1)).isEqualTo(SubmitResult.NOT_LEADER);
    world.heal();
    world.settle();
    assertThat(n1.broadcast(2)).isEqualTo(SubmitResult.ACCEPTED);
    assertThat(world.node(N2).broadcast(3)).isEqualTo(SubmitResult.NOT_LEADER);
    n1.lead(false);
    assertThat(n1.broadcast().leading()).isFalse();
    assertThat(n1.broadcast(4)).isEqualTo(SubmitResult.NOT_LEADER);
    world.node(N2).lead(true);
    world.pass(SETTLED_MS);
    three(world).forEach(node -> assertThat(node.numbers()).doesNotContain(1, 3, 4));
  }

  @Test
  void aDeposedLeaderReportsItAndAcceptsNoMessages() {
    LayerTestCluster<BroadcastNode> world = led();
    world.lose(sent -> sent.touches(N1));
    world.node(N2).lead(true);
    world.settle();
    BroadcastNode n1 = world.node(N1);
    n1.broadcast(1);
    n1.lead(true);
    world.node(N2).broadcast(2);
    world.heal();
    world.hold(sent -> sent.from().equals(N1) && sent.remote());
    world.settle();
    assertThat(n1.deposed()).isEqualTo(1);
    assertThat(n1.broadcast().leading()).isFalse();
    assertThat(n1.broadcast(3)).isEqualTo(SubmitResult.NOT_LEADER);
  }

  @Test
  void eachLeaderStartsAtAHigherInstance() {
    LayerTestCluster<BroadcastNode> world = world();
    InstanceId last = InstanceId.NONE;
    for (BroadcastNode leader : List.of(
        world.node(N1), world.node(N2), world.node(N1), world.node(N3))) {
      three(world).forEach(node -> node.lead(node == leader));
      world.pass(SETTLED_MS);
      leader.turn(leader.broadcast()::proposeLogTime);
      world.settle();
      InstanceId since = leader.broadcast().leadingSince().orElseThrow();
      assertThat(since).isGreaterThan(last);
      leader.broadcast(1);
      world.settle();
      assertThat(leader.broadcast().leadingSince()).contains(since);
      last = since;
    }
    assertThat(three(world)).filteredOn(n -> n.broadcast().leadingSince().isPresent()).hasSize(1);
  }

  @Test
  void aLeaderWithoutAQuorumBecomesOverloadedAndRecovers() {
    LayerTestCluster<BroadcastNode> world = led();
    BroadcastNode n1 = world.node(N1);
    world.lose(sent -> sent.remote() && sent.message() instanceof Accept);
    SubmitResult answer = SubmitResult.ACCEPTED;
    for (int i = 0; i < 1 << 20 && answer == SubmitResult.ACCEPTED; i++) {
      // Different messages, because the copy of a waiting message needs no space.
      answer = n1.broadcast().broadcast(ByteBuffer.allocate(1 << 16).putInt(i).array());
      n1.endOfTurn();
    }
    assertThat(answer).isEqualTo(SubmitResult.OVERLOADED);
    world.heal();
    world.pass(SETTLED_MS);
    assertThat(n1.broadcast(1)).isEqualTo(SubmitResult.ACCEPTED);
  }

  @Test
  void aNodeThatWasBrieflyAwayCatchesUpFromTheLogOfItsPeers() {
    LayerTestCluster<BroadcastNode> world = led();
    world.lose(sent -> sent.touches(N3));
    broadcast(world, 0, 100);
    world.settle();
    world.heal();
    world.lose(sent -> sent.touches(N3) && sent.message() instanceof RegisterMessage);
    List<Integer> all = broadcast(world, 100, 110);
    world.pass(SETTLED_MS);
    hasDelivered(world, world.node(N3), all);
    assertThat(world.node(N3).installed()).isZero();
  }

  @Test
  void aNodeThatWasAwayForLongCatchesUpWithASnapshot() {
    LayerTestCluster<BroadcastNode> world = led();
    world.lose(sent -> sent.touches(N3));
    for (int number = 0; number < 100; number++) {
      broadcast(world, number, number + 1);
      world.run();
    }
    world.settle();
    for (BroadcastNode node : List.of(world.node(N1), world.node(N2))) {
      node.snapshot();
      node.restart();
      assertThat(node.broadcast().firstIndex()).isGreaterThan(InstanceId.FIRST);
    }
    world.heal();
    world.node(N1).lead(true);
    world.settle();
    List<Integer> all = broadcast(world, 100, 110);
    world.pass(SETTLED_MS);
    assertThat(world.node(N3).installed()).isPositive();
    three(world).forEach(node -> hasDelivered(world, node, all));
  }

  @Test
  void decidedValuesAreDeliveredAgainAfterARestart() {
    LayerTestCluster<BroadcastNode> world = led();
    List<Integer> all = broadcast(world, 0, 30);
    world.pass(SETTLED_MS);
    three(world).forEach(BroadcastNode::restart);
    assertThat(three(world)).allMatch(node -> !node.broadcast().leading());
    world.node(N2).lead(true);
    world.pass(SETTLED_MS);
    three(world).forEach(node -> hasDelivered(world, node, all));
  }

  @Test
  void aReadIndexCoversAllAcknowledgedMessages() {
    LayerTestCluster<BroadcastNode> world = led();
    List<Long> indices = new ArrayList<>();
    BroadcastNode n2 = world.node(N2);
    n2.turn(() -> n2.broadcast().readIndex(indices::add));
    world.settle();
    assertThat(indices).as("it does not lead").containsExactly(-1L);
    BroadcastNode n1 = world.node(N1);
    broadcast(world, 0, 10);
    world.pass(SETTLED_MS);
    long acknowledged = n1.delivered().size();
    n1.turn(() -> n1.broadcast().readIndex(indices::add));
    world.settle();
    assertThat(indices).hasSize(2);
    assertThat(indices.get(1)).isGreaterThanOrEqualTo(acknowledged);
    world.lose(sent -> sent.touches(N1));
    n2.lead(true);
    world.settle();
    n2.broadcast(10);
    world.settle();
    n1.turn(() -> n1.broadcast().readIndex(indices::add));
    n1.turn(() -> n1.broadcast().readIndexUnderLease(indices::add));
    world.settle();
    assertThat(indices.subList(2, indices.size())).as("no index while it is partitioned")
        .allMatch(index -> index == -1);
    world.heal();
    world.pass(SETTLED_MS);
    assertThat(indices.subList(2, indices.size())).containsExactly(-1L, -1L);
  }

  @Test
  void theMembersChangeThroughTheLog() {
    LayerTestCluster<BroadcastNode> world = led();
    BroadcastNode n1 = world.node(N1);
    Configuration next = world.members(N1, N3, N4);
    broadcast(world, 0, 10);
    assertThat(change(world.node(N2), Era.ZERO, next)).isEqualTo(SubmitResult.NOT_LEADER);
    assertThat(change(n1, Era.ZERO.next(), next)).isEqualTo(SubmitResult.CHANGE_IN_PROGRESS);
    assertThat(change(n1, Era.ZERO, next)).isEqualTo(SubmitResult.ACCEPTED);
    assertThat(change(n1, Era.ZERO, next)).as("another change is in progress")
        .isEqualTo(SubmitResult.CHANGE_IN_PROGRESS);
    broadcast(world, 10, 20);
    world.pass(SETTLED_MS);
    world.lose(sent -> sent.touches(N2));
    List<Integer> all = broadcast(world, 20, 30);
    world.pass(SETTLED_MS);
    for (BroadcastNode node : List.of(n1, world.node(N3), world.node(N4))) {
      assertThat(node.configurations().active()).isEqualTo(Era.ZERO.next());
      hasDelivered(world, node, all);
      assertThat(node.delivered()).filteredOn(v -> v.kind() == Value.Kind.RECONFIGURE)
          .containsExactly(new Reconfigure(Era.ZERO, next).encode());
    }
    assertThat(change(n1, Era.ZERO, next)).as("that era is over")
        .isEqualTo(SubmitResult.CHANGE_IN_PROGRESS);
  }

  @Test
  void decisionsAfterACheckpointSurviveARestartWithoutPeers() {
    LayerTestCluster<BroadcastNode> world = led();
    world.lose(sent -> sent.touches(N3) && sent.message() instanceof RegisterMessage);
    broadcast(world, 0, 5);
    world.settle();
    three(world).forEach(BroadcastNode::snapshot);
    List<Integer> all = broadcast(world, 5, 10);
    world.pass(SETTLED_MS);
    world.lose(LayerTestCluster.Sent::remote);
    for (BroadcastNode node : three(world)) {
      node.turn(node.broadcast()::markDecided);
      node.restart();
      world.settle();
      hasDelivered(world, node, all);
    }
  }

  /** A leader with a lower ballot must not take such decisions for its own. */
  @Test
  void theBallotOfFetchedDecisionsSurvivesRestartsAndCheckpoints() {
    LayerTestCluster<BroadcastNode> world = world();
    world.lose(sent -> sent.touches(N3) && sent.message() instanceof RegisterMessage);
    world.node(N1).lead(true);
    world.settle();
    broadcast(world, 0, 1);
    world.pass(SETTLED_MS);
    world.lose(LayerTestCluster.Sent::remote);
    BroadcastNode n3 = world.node(N3);
    for (String after : List.of("a restart", "a checkpoint")) {
      n3.restart();
      assertThat(n3.broadcast().highestDecidedBallot()).as("highestDecidedBallot after %s", after)
          .isGreaterThanOrEqualTo(world.node(N2).acceptor().promised());
      n3.snapshot();
    }
  }

  @Test
  void aReportOfProgressNamesTheStore() {
    LayerTestCluster<BroadcastNode> world = led();
    BroadcastNode n3 = world.node(N3);
    for (int stores = 0; stores < 2; stores++) {
      n3.turn(n3.broadcast()::report);
      world.settle();
      assertThat(world.node(N1).broadcast().progressOf(N3).map(NodeProgress::incarnation))
          .contains(n3.store());
      n3.loseStore();
    }
  }

  /** The messages are large, so that none waits for a fuller batch. */
  @Test
  void aFencedMessageIsNotDeliveredAfterALaterLeaderHasBegun() {
    LayerTestCluster<BroadcastNode> world = led();
    BroadcastNode n1 = world.node(N1);
    world.lose(sent -> sent.touches(N1));
    for (int i = 0; i < 3; i++) {
      n1.turn(() -> n1.broadcast().broadcast(Arrays.copyOf(BroadcastNode.bytes(1), 300_000)));
    }
    n1.turn(() -> n1.broadcast().broadcastFenced(Arrays.copyOf(BroadcastNode.bytes(2), 300_000)));
    world.settle();
    n1.lead(false);
    world.node(N2).lead(true);
    world.settle();
    world.node(N2).broadcast(3);
    world.settle();
    world.node(N2).lead(false);
    world.lose(sent -> sent.touches(N2));
    for (int attempt = 0; attempt < 2; attempt++) { // the first may meet the ballot of n2
      n1.lead(true);
      world.pass(SETTLED_MS);
    }
    assertThat(n1.numbers()).contains(3).doesNotContain(2);
  }

  @Test
  void theAgeOfAReportIsInNanoseconds() {
    LayerTestCluster<BroadcastNode> world = led();
    BroadcastNode n3 = world.node(N3);
    n3.turn(n3.broadcast()::report);
    world.settle();
    world.lose(sent -> sent.touches(N3));
    long before = world.node(N1).broadcast().sinceLastHeard(N3).orElseThrow();
    world.pass(300);
    assertThat(world.node(N1).broadcast().sinceLastHeard(N3))
        .hasValue(before + 300 * LayerTestCluster.MS);
  }

  @Test
  void aWaitForAcceptedMessagesIsAnsweredOnce() {
    LayerTestCluster<BroadcastNode> world = led();
    broadcast(world, 0, 10);
    List<Long> answers = new ArrayList<>();
    for (BroadcastNode node : List.of(world.node(N2), world.node(N1))) {
      node.turn(() -> node.broadcast().afterAccepted(answers::add));
      world.pass(SETTLED_MS);
    }
    assertThat(answers).hasSize(2).as("at a follower").startsWith(-1L);
    assertThat(answers.get(1)).isBetween(0L, world.node(N1).broadcast().decided().number());
  }

  @Test
  void aVoteOfAnEarlierBallotIsNotTakenForTheDecision() {
    LayerTestCluster<BroadcastNode> world = led();
    world.lose(sent -> sent.touches(N1));
    world.node(N1).broadcast(1);
    world.settle();
    world.node(N1).lead(false);
    world.node(N2).lead(true);
    world.settle();
    world.lose(sent -> sent.touches(N1) && sent.message() instanceof RegisterMessage);
    world.node(N2).broadcast(2);
    world.pass(SETTLED_MS);
    assertThat(world.node(N1).numbers()).containsExactly(2);
  }

  @Test
  void theReadIndexOfANewLeaderCoversTheDecisionsOfTheOldOne() {
    LayerTestCluster<BroadcastNode> world = led();
    world.lose(sent -> !(sent.message() instanceof RegisterMessage));
    broadcast(world, 0, 1);
    world.settle();
    world.node(N1).crash();
    world.heal();
    world.hold(sent -> sent.message() instanceof StartBallot);
    BroadcastNode n2 = world.node(N2);
    n2.lead(true);
    world.settle();
    List<Long> indices = new ArrayList<>();
    n2.turn(() -> n2.broadcast().readIndex(indices::add));
    world.heal();
    world.settle();
    assertThat(indices).hasSize(1)
        .allMatch(index -> index == -1 || index >= world.node(N1).delivered().size());
  }

  private static SubmitResult change(BroadcastNode node, Era expected, Configuration next) {
    SubmitResult[] answer = new SubmitResult[1];
    node.turn(() -> answer[0] = node.broadcast().reconfigure(new Reconfigure(expected, next)));
    return answer[0];
  }
}
