package io.synod.testkit.simulator.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.BroadcastMessage.NodeProgress;
import io.synod.api.message.Message;
import io.synod.api.message.RegisterMessage;
import io.synod.api.model.Ballot;
import io.synod.api.model.Era;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.transport.MessageCodec;
import io.synod.codec.KryoCodec;
import io.synod.testkit.simulator.FaultKind;
import io.synod.testkit.simulator.fault.PartitionPattern;
import io.synod.testkit.simulator.world.EventSimulator;
import io.synod.testkit.simulator.world.SeededRandom;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

public class SimulatedNetworkTest {
  private final EventSimulator simulator = new EventSimulator(1);
  private final NetworkFaults faults = new NetworkFaults(3);
  private final List<Long> arrived = new ArrayList<>();
  private final SimulatedNetwork network =
      new SimulatedNetwork(simulator, 3, new KryoCodec(), faults, this::arrived);

  private void arrived(int from, int to, byte[] bytes) {
    arrived.add(((NodeProgress) network.decode(bytes)).decided().number());
  }

  public static Message decode(KryoCodec codec, byte[] bytes) {
    try {
      return codec.decode(ByteBuffer.wrap(bytes));
    } catch (MessageCodec.MalformedException e) {
      throw new AssertionError(e);
    }
  }

  private static NodeProgress progress(long decided) {
    return new NodeProgress(
        InstanceId.of(decided), InstanceId.FIRST, new Incarnation(1), Era.ZERO);
  }

  private void send(int from, int to, int count) {
    for (int i = 0; i < count; i++) {
      network.send(from, to, progress(i));
    }
    simulator.runUntil(simulator.now() + 300 * EventSimulator.SECOND);
  }

  @Test
  void aLinkWithoutFaultsKeepsOrderAndLosesNoMessage() {
    send(0, 1, 500);
    assertThat(arrived).hasSize(500).isSorted();
  }

  @Test
  void faultsLoseDuplicateAndReorderMessages() {
    faults.loss(0.3);
    send(0, 1, 500);
    assertThat(arrived).hasSizeBetween(250, 450).isSorted();
    arrived.clear();
    faults.heal();
    faults.duplication(0.3);
    send(0, 1, 500);
    assertThat(arrived).hasSizeBetween(550, 750);
    arrived.clear();
    faults.heal();
    faults.reordering(0.5);
    send(0, 1, 500);
    assertThat(arrived).hasSize(500);
    assertThat(arrived).isNotEqualTo(arrived.stream().sorted().toList());
  }

  @Test
  void cutsOneDirectionOnly() {
    faults.cutLink(0, 1);
    send(0, 1, 5);
    assertThat(arrived).isEmpty();
    send(1, 0, 5);
    assertThat(arrived).hasSize(5);
    faults.heal();
    send(0, 1, 5);
    assertThat(arrived).hasSize(10);
  }

  @Test
  void messagesUnderWayAreLostWhenTheLinkIsCut() {
    network.send(0, 1, progress(1));
    faults.cutBoth(0, 1);
    simulator.runUntil(EventSimulator.SECOND);
    assertThat(arrived).isEmpty();
  }

  @Test
  void aLinkWorksAgainWhenAllCutsHaveEnded() {
    LinkSet link = new LinkSet().addBoth(0, 1);
    faults.cut(link);
    faults.cutLink(0, 1);
    faults.join(link);
    assertThat(faults.cut(0, 1)).isTrue();
    assertThat(faults.cut(1, 0)).isFalse();
    faults.joinLink(0, 1);
    faults.joinLink(0, 1);
    faults.cutLink(0, 1);
    assertThat(faults.cut(0, 1)).isTrue();
  }

  @Test
  void patternsCutTheLinksThatTheyName() {
    assertThat(connected(PartitionPattern.HALVES, 5, 0)).isEqualTo("01 23 24 34");
    assertThat(connected(PartitionPattern.ISOLATED, 4, 2)).isEqualTo("01 03 13");
    assertThat(connected(PartitionPattern.BRIDGE, 3, 0)).isEqualTo("02 12");
  }

  /** Node 3 leads. */
  @Test
  void patternsOfPartialConnectivityDependOnTheLeader() {
    assertThat(connected(PartitionPattern.QUORUM_LOSS, 5, 3)).isEqualTo("04 14 24 34");
    assertThat(connected(PartitionPattern.CONSTRAINED_ELECTION, 5, 3)).isEqualTo("04 14 24");
    assertThat(connected(PartitionPattern.CHAINED, 5, 3)).isEqualTo("01 04 12 34");
  }

  @Test
  void delaysFollowTheirDistribution() {
    faults.usual(EventSimulator.MILLI);
    assertThat(delays(DelayShape.CONSTANT)).containsOnly(EventSimulator.MILLI);
    List<Long> uniform = delays(DelayShape.UNIFORM);
    assertThat(uniform).allMatch(delay -> delay >= 0 && delay <= 2 * EventSimulator.MILLI);
    assertThat(mean(uniform)).isBetween(0.9, 1.1);
    assertThat(mean(delays(DelayShape.EXPONENTIAL))).isBetween(0.9, 1.1);
    List<Long> heavy = delays(DelayShape.HEAVY_TAIL);
    assertThat(heavy).anyMatch(delay -> delay > 50 * EventSimulator.MILLI);
    assertThat(mean(heavy)).isBetween(0.5, 2.0);
  }

  private List<Long> delays(DelayShape shape) {
    faults.shape(shape);
    SeededRandom random = simulator.stream("delays");
    List<Long> delays = new ArrayList<>();
    for (int i = 0; i < 10_000; i++) {
      delays.add(faults.delay(random, 0, 1));
    }
    return delays;
  }

  private static double mean(List<Long> delays) {
    return delays.stream().mapToLong(Long::longValue).average().orElse(0) / EventSimulator.MILLI;
  }

  @Test
  void aBurstAndASlowLinkLengthenDelaysUntilTheyEnd() {
    faults.usual(EventSimulator.MILLI);
    faults.shape(DelayShape.CONSTANT);
    SeededRandom random = simulator.stream("delays");
    faults.burst(30);
    assertThat(faults.delay(random, 0, 1)).isEqualTo(30 * EventSimulator.MILLI);
    faults.burst(1);
    faults.slow(0, 1, 50 * EventSimulator.MILLI);
    assertThat(faults.delay(random, 0, 1)).isEqualTo(51 * EventSimulator.MILLI);
    assertThat(faults.delay(random, 1, 0)).isEqualTo(EventSimulator.MILLI);
    faults.slow(0, 1, 0);
    assertThat(faults.delay(random, 0, 1)).isEqualTo(EventSimulator.MILLI);
  }

  @Test
  void aCopyOfAnAnswerArrivesAfterALaterBallotHasBegun() {
    List<Message> heard = new ArrayList<>();
    SimulatedNetwork copying = new SimulatedNetwork(simulator, 3, new KryoCodec(), faults,
        (from, to, bytes) -> heard.add(network.decode(bytes)));
    Message answer = new RegisterMessage.Accepted(ballot(1), new Incarnation(5), InstanceId.of(9));
    faults.stale(1);
    copying.send(1, 0, answer);
    simulator.runUntil(100 * EventSimulator.SECOND);
    assertThat(heard).containsExactly(answer);
    copying.send(0, 1, new RegisterMessage.Prepare(ballot(1), Era.ZERO, InstanceId.FIRST));
    simulator.runUntil(200 * EventSimulator.SECOND);
    assertThat(heard).hasSize(2);
    copying.send(0, 1, new RegisterMessage.Prepare(ballot(2), Era.ZERO, InstanceId.FIRST));
    simulator.runUntil(300 * EventSimulator.SECOND);
    assertThat(heard).hasSize(4).filteredOn(answer::equals).hasSize(2);
    assertThat(faults.counts().of(FaultKind.STALE_ANSWERS)).isEqualTo(1);
  }

  private static Ballot ballot(long number) {
    return new Ballot(number, NodeId.of("n1"), 0);
  }

  @Test
  void copiesArriveAfterTheirReceiverHasRestarted() {
    faults.held(1);
    send(0, 1, 5);
    assertThat(arrived).hasSize(5);
    network.restarted(2);
    simulator.runUntil(simulator.now() + 100 * EventSimulator.SECOND);
    assertThat(arrived).hasSize(5);
    network.restarted(1);
    simulator.runUntil(simulator.now() + 100 * EventSimulator.SECOND);
    assertThat(arrived).hasSize(10);
    assertThat(faults.counts().of(FaultKind.HELD_COPIES)).isEqualTo(5);
  }

  private static String connected(PartitionPattern pattern, int nodes, int pivot) {
    NetworkFaults partitioned = new NetworkFaults(nodes);
    partitioned.cut(pattern.links(pivot, nodes));
    List<String> links = new ArrayList<>();
    for (int i = 0; i < nodes; i++) {
      for (int j = i + 1; j < nodes; j++) {
        assertThat(partitioned.cut(i, j)).isEqualTo(partitioned.cut(j, i));
        if (!partitioned.cut(i, j)) {
          links.add("" + i + j);
        }
      }
    }
    return String.join(" ", links);
  }
}
