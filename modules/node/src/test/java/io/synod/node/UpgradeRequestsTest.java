package io.synod.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.format.Feature;
import io.synod.api.format.LevelSettings;
import io.synod.api.message.Message;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.node.UpgradeStatus;
import io.synod.api.plugin.Settings;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Three nodes with their real layers, which get no command. */
class UpgradeRequestsTest {
  private static final int BEFORE = Feature.HIGHEST_LEVEL - 1;

  private final Map<NodeId, LayerHarness> harnesses = new TreeMap<>();
  private final Map<NodeId, NodeCore> nodes = new TreeMap<>();
  private final Set<NodeId> stopped = new TreeSet<>();
  private Predicate<Message> lost = message -> false;

  private void start(int level) {
    for (NodeId id : LayerHarness.THREE.ids()) {
      harnesses.put(id, new LayerHarness(id, new Incarnation(id.name().hashCode())));
      nodes.put(id, RealLayers.core(
          harnesses.get(id).context(Settings.DEFAULTS.with(LevelSettings.FIRST_LEVEL, level)),
          true, new ListMachine(), new FakeSnapshots()));
      nodes.get(id).start(true);
    }
    run(2);
  }

  private void run(int seconds) {
    for (int turn = 0; turn < 100 * seconds; turn++) {
      nodes.keySet().stream().filter(id -> !stopped.contains(id)).forEach(this::turn);
    }
  }

  private void turn(NodeId id) {
    LayerHarness harness = harnesses.get(id);
    harness.advance(10);
    nodes.get(id).endOfTurn();
    harness.forced();
    harness.takeSent().stream()
        .filter(sent -> !stopped.contains(sent.to()) && !lost.test(sent.message()))
        .forEach(sent -> nodes.get(sent.to()).onMessage(id, sent.message()));
  }

  private NodeId any(boolean leading) {
    return nodes.keySet().stream()
        .filter(id -> nodes.get(id).layers().broadcast().leading() == leading).findFirst()
        .orElseThrow();
  }

  private Object finalizeAt(NodeId id) {
    List<Object> outcomes = new ArrayList<>();
    nodes.get(id).upgrade().finalizeUpgrade(outcomes::add, outcomes::add);
    run(11);
    assertThat(outcomes).hasSize(1);
    return outcomes.get(0);
  }

  private void assertLevel(int level) {
    assertThat(nodes.values()).map(node -> node.replication().level()).containsOnly(level);
  }

  @Test
  void aFollowerFinalizesAndTheRequestCanBeRepeated() {
    start(BEFORE);
    assertLevel(BEFORE);
    assertThat(finalizeAt(any(false))).isInstanceOf(UpgradeStatus.class);
    assertLevel(Feature.HIGHEST_LEVEL);
    assertThat(finalizeAt(any(true))).isInstanceOf(UpgradeStatus.class);
  }

  @Test
  void aMemberThatHasJustStoppedIsNamedAndNothingHappensWhenItReturns() {
    start(BEFORE);
    NodeId away = any(false);
    stopped.add(away);
    assertThat(finalizeAt(any(true))).isInstanceOf(IllegalArgumentException.class).asString()
        .contains(away + " does not answer");
    stopped.clear();
    run(3);
    assertLevel(BEFORE);
  }

  @Test
  void aRequestWithoutAnAnswerOfTheLeaderHasAnUnknownOutcome() {
    start(BEFORE);
    lost = ReplicationMessage.RaiseLevel.class::isInstance;
    assertThat(finalizeAt(any(false))).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void theSecondLeaderOfANewClusterGivesItItsLevel() {
    lost = LogFormat.class::isInstance;
    start(Feature.HIGHEST_LEVEL);
    stopped.add(any(true));
    run(3);
    stopped.clear();
    run(3);
    assertLevel(Feature.NEW_LOG);
    lost = message -> false;
    run(3);
    assertLevel(Feature.HIGHEST_LEVEL);
  }
}
