package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.membership.DiskState;
import io.synod.api.model.Incarnation;
import io.synod.api.model.InstanceId;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three nodes, of which one follower has no room for the log. */
class FullFollowerTest {
  private static final int STEP_MILLIS = 5;
  private static final int COMMAND_BYTES = 10_000;

  private final Map<NodeId, Node> nodes = new TreeMap<>();
  private final List<Outcome> outcomes = new ArrayList<>();
  private Node leader;
  private Node full;
  private Node third;

  private record Node(LayerHarness harness, FakeProcess process, FakeSnapshots snapshots,
      NodeCore core) {
    InstanceId applied() {
      return core.machine().applied();
    }

    String problem() {
      return core.report().status().problem().orElse("");
    }
  }

  @BeforeEach
  void start() {
    for (NodeId id : List.of(N1, N2, N3)) {
      LayerHarness harness = new LayerHarness(id, new Incarnation(100L + nodes.size()));
      FakeProcess process = new FakeProcess();
      FakeSnapshots snapshots = new FakeSnapshots();
      nodes.put(id, new Node(harness, process, snapshots, process.core(RealLayers.layers(
          harness.context(Settings.DEFAULTS), true, new ListMachine(), snapshots))));
    }
    nodes.values().forEach(node -> node.core().start(true));
    run(3000);
    leader = nodes.get(nodes.get(N1).core().report().status().leader().orElseThrow());
    List<Node> others = nodes.values().stream().filter(node -> !node.equals(leader)).toList();
    full = others.get(0);
    third = others.get(1);
    write(1);
    full.process().disk = DiskState.FULL;
    full.process().roomForLog = 0;
  }

  private void run(int millis) {
    for (int i = 0; i < millis; i += STEP_MILLIS) {
      nodes.forEach((id, node) -> {
        node.harness().advance(STEP_MILLIS);
        node.core().endOfTurn();
        node.harness().takePersisted();
        node.harness().forced();
        node.harness().takeSent().stream().filter(sent -> nodes.containsKey(sent.to()))
            .forEach(sent -> nodes.get(sent.to()).core().onMessage(id, sent.message()));
      });
    }
  }

  private void write(int commands) {
    outcomes.clear();
    for (int i = 0; i < commands; i++) {
      leader.core().machine().submit(new byte[COMMAND_BYTES], outcomes::add);
      run(500);
    }
    assertThat(outcomes).hasSize(commands).allMatch(Outcome.Applied.class::isInstance);
  }

  @Test
  void itTakesOnlyTheLogThatFitsAndSaysSo() {
    InstanceId before = full.applied();
    write(5);
    assertThat(full.applied()).isEqualTo(before);
    assertThat(full.problem()).contains("has stopped following the log", "free some space");

    full.process().roomForLog = 5 * COMMAND_BYTES / 2;
    run(3000);
    assertThat(full.applied()).isEqualTo(before.plus(2));
  }

  @Test
  void itCatchesUpWhenItHasRoom() {
    write(5);
    full.process().disk = DiskState.GOOD;
    full.process().roomForLog = Long.MAX_VALUE;
    run(3000);
    assertThat(full.applied()).isEqualTo(leader.applied());
    assertThat(full.problem()).isEmpty();
  }

  @Test
  void itTakesTheOneValueThatASnapshotNeedsToFreeReplacedFiles() {
    InstanceId before = full.applied();
    write(5);
    full.snapshots().fullDisk(0, true);
    run(100);
    full.snapshots().written();
    run(3000);
    assertThat(full.applied()).isEqualTo(before.next());
    assertThat(full.snapshots().writing()).isTrue();
  }

  @Test
  void itVotesIfAnotherMemberFails() {
    write(2);
    nodes.values().remove(third);
    run(6000);
    write(2);
  }

  /** Then the cluster takes only deletions, which must not wait for space. */
  @Test
  void itVotesIfAnotherDiskIsFullToo() {
    write(2);
    third.process().disk = DiskState.FULL;
    third.process().roomForLog = 0;
    run(1000);
    write(2);
  }
}
