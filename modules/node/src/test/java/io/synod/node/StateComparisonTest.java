package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.Message;
import io.synod.api.message.ReplicationMessage;
import io.synod.api.message.ReplicationMessage.LogFormat;
import io.synod.api.message.ReplicationMessage.StateHash;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.StateComparison;
import io.synod.api.replication.StateComparison.Verdict;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.SnapshotContent;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Three replicas and a node that is no member compare their states, in virtual time. */
class StateComparisonTest {
  private static final NodeId OUTSIDER = NodeId.of("n4");

  private final Map<NodeId, Node> nodes = new TreeMap<>();
  private final Set<NodeId> stopped = new TreeSet<>();
  private final List<StateComparison> results = new ArrayList<>();
  private final List<RuntimeException> failures = new ArrayList<>();
  private Settings settings = Settings.DEFAULTS.with(
      ReplicationSettings.REQUEST_TIMEOUT, Duration.ofSeconds(3));
  private UnaryOperator<Message> onTheWay = message -> message;

  private static final class Machine extends ListMachine {
    private String version = "1";
    private String damage = "";
    private UnaryOperator<Optional<LogicalState>> fault = state -> state;
    private int views;
    private int released;

    @Override
    public Optional<LogicalState> logicalState(Context context) {
      views++;
      byte[] content = bytes(history() + damage);
      return fault.apply(Optional.of(new LogicalState(version, new SnapshotContent() {
        @Override
        public void writeTo(OutputStream out) throws IOException {
          out.write(content);
        }

        @Override
        public void release() {
          released++;
        }
      })));
    }
  }

  private final class Node {
    private final NodeId id;
    private final List<DurableRecord> journal = new ArrayList<>();
    private LayerHarness harness;
    private Machine machine;
    private NodeCore core;

    Node(NodeId id) {
      this.id = id;
    }

    void start() {
      harness = new LayerHarness(id, new Incarnation(id.name().hashCode()));
      machine = new Machine();
      core = RealLayers.core(harness.context(settings), true, machine, new FakeSnapshots());
      journal.forEach(core::recover);
      core.start(journal.isEmpty());
    }

    void turn() {
      harness.advance(5);
      core.endOfTurn();
      journal.addAll(harness.takePersisted());
      harness.forced();
      for (LayerHarness.Sent sent : harness.takeSent()) {
        if (!stopped.contains(sent.to())) {
          nodes.get(sent.to()).core.onMessage(id, onTheWay.apply(sent.message()));
        }
      }
    }
  }

  private void start() {
    List.of(N1, N2, N3, OUTSIDER).forEach(id -> nodes.put(id, new Node(id)));
    nodes.values().forEach(Node::start);
    run(2000);
  }

  /** Commands arrive all the time, so the states are equal only at equal positions. */
  private void run(int millis) {
    for (int i = 0; i < millis / 5; i++) {
      if (i % 20 == 0) {
        nodes.get(N1).core.machine().submit(bytes("command"), outcome -> {});
      }
      nodes.values().stream().filter(node -> !stopped.contains(node.id)).forEach(Node::turn);
    }
  }

  private Machine machine(NodeId id) {
    return nodes.get(id).machine;
  }

  private Optional<String> warning(NodeId id) {
    return nodes.get(id).core.report().status().warning().filter(text -> text.contains("states"));
  }

  private void ask(NodeId id) {
    results.clear();
    nodes.get(id).core.replication().verifier().verify(results::add, failures::add);
    run(4000);
  }

  private StateComparison compare() {
    ask(N2);
    assertThat(failures).isEmpty();
    assertThat(results).hasSize(1);
    return results.get(0);
  }

  private String refusal(NodeId id) {
    ask(id);
    assertThat(results).isEmpty();
    assertThat(failures).hasSize(1);
    return failures.get(0).getMessage();
  }

  @Test
  void equalStatesHaveEqualHashesWhileCommandsArrive() {
    start();

    StateComparison result = compare();

    assertThat(result.verdict()).isEqualTo(Verdict.EQUAL);
    assertThat(result.hashes()).containsOnlyKeys(N1, N2, N3);
    assertThat(compare().hashes().get(N1)).isNotEqualTo(result.hashes().get(N1));
    assertThat(machine(N3).released).isEqualTo(2);
  }

  @Test
  void allReplicasWarnOfADifferenceUntilAllAreEqual() {
    start();
    machine(N3).damage = "!";

    assertThat(compare().differing()).containsExactly(N3);
    assertThat(List.of(N1, N2, N3))
        .allSatisfy(id -> assertThat(warning(id).orElseThrow()).contains("differ", "[n3]"));

    machine(N3).fault = state -> Optional.empty();
    assertThat(compare().verdict()).isEqualTo(Verdict.INCOMPLETE);
    assertThat(warning(N1)).isPresent();

    nodes.get(N3).start();
    assertThat(machine(N3).released).as("the replay computes no hash; one view is a probe").isOne();
    assertThat(warning(N3)).isPresent();
    run(4000);
    assertThat(warning(N1)).isEmpty();
  }

  @Test
  void onlyEqualVersionsAreCompared() {
    start();
    machine(N3).version = "2";
    machine(N3).damage = "a new field";

    assertThat(compare().verdict()).isEqualTo(Verdict.INCOMPLETE);
    assertThat(warning(N1)).isEmpty();

    machine(N2).damage = "!";
    assertThat(compare().differing()).as("no majority").containsExactly(N1, N2);
  }

  @Test
  void aReplicaThatIsDownIsMissing() {
    start();
    stopped.add(N3);

    StateComparison result = compare();

    assertThat(result.verdict()).isEqualTo(Verdict.INCOMPLETE);
    assertThat(result.missing()).containsExactly(Map.entry(N3, "it did not answer"));
  }

  @Test
  void aSlowHashIsAwaitedBeyondTheRequestTimeout() {
    start();
    onTheWay = message -> message instanceof StateHash hash
        ? new StateHash(hash.instance(), StateHash.HashStatus.HASHING, "", "") : message;
    ask(N2);
    assertThat(results).isEmpty();

    onTheWay = message -> message;
    run(500);

    assertThat(results).extracting(StateComparison::verdict).containsExactly(Verdict.EQUAL);
  }

  @Test
  void userCodeThatFailsStopsNoReplica() {
    start();
    machine(N1).fault = state -> {
      throw new StackOverflowError();
    };
    machine(N2).fault = state -> Optional.of(new LogicalState("1", out -> {
      throw new IOException("broken");
    }));
    machine(N3).fault = state -> null;

    StateComparison result = compare();

    assertThat(result.verdict()).isEqualTo(Verdict.INCOMPLETE);
    assertThat(result.describe()).contains("StackOverflowError", "broken", "returned null");
  }

  @Test
  void theLeaderComparesRegularlyIfConfigured() {
    settings = settings.with(ReplicationSettings.VERIFY_EVERY, Duration.ofSeconds(3));
    start();
    machine(N2).damage = "!";

    run(8000);

    assertThat(machine(N3).views).isEqualTo(3);
    assertThat(warning(N3).orElseThrow()).contains("[n2]");
  }

  @Test
  void aNodeWithoutStateNamesTheReplicas() {
    start();

    assertThat(refusal(OUTSIDER)).contains("n4 keeps no state", "[n1, n2, n3]");
  }

  @Test
  void withoutAQuorumNothingIsCompared() {
    start();
    stopped.addAll(List.of(N1, N3));

    assertThat(refusal(N2)).contains("no quorum");
  }

  @Test
  void anEarlierReleaseGetsNoEntryAndNoMessage() {
    onTheWay = message -> {
      assertThat(message).isNotInstanceOf(ReplicationMessage.RequestStateHash.class);
      return message instanceof LogFormat format ? new LogFormat(2, format.asks()) : message;
    };
    start();

    assertThat(refusal(N2)).contains("needs level 3");
    assertThat(machine(N1).views).isZero();
  }
}
