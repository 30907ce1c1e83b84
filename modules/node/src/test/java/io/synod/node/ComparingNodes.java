package io.synod.node;

import static io.synod.testkit.fake.LayerHarness.N1;
import static io.synod.testkit.fake.LayerHarness.N2;
import static io.synod.testkit.fake.LayerHarness.N3;
import static io.synod.testkit.fake.LayerHarness.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.message.Message;
import io.synod.api.model.Incarnation;
import io.synod.api.model.NodeId;
import io.synod.api.node.NodeStatus;
import io.synod.api.plugin.NodeContext;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.StateComparison;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.DurableRecord;
import io.synod.api.storage.SnapshotContent;
import io.synod.replication.limits.ReplicationSettings;
import io.synod.testkit.fake.FakeSnapshots;
import io.synod.testkit.fake.LayerHarness;
import io.synod.testkit.fake.ListMachine;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Three replicas and a node that is no member compare what they apply, in virtual time. */
abstract class ComparingNodes {
  static final NodeId OUTSIDER = NodeId.of("n4");

  final Map<NodeId, Node> nodes = new TreeMap<>();
  final Set<NodeId> stopped = new TreeSet<>();
  final List<StateComparison> results = new ArrayList<>();
  final List<RuntimeException> failures = new ArrayList<>();
  Settings settings = Settings.DEFAULTS.with(
      ReplicationSettings.REQUEST_TIMEOUT, Duration.ofSeconds(3));
  boolean idle;
  UnaryOperator<Message> onTheWay = message -> message;

  static final class Machine extends ListMachine {
    String version = "1";
    String damage = "";
    UnaryOperator<Optional<LogicalState>> fault = state -> state;
    int views;
    int released;
    /** Runs before the command "odd"; the result is appended to the usual one. */
    Function<StateMachine.Context, String> oddity = context -> "";

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      String more = command.equals(ByteBuffer.wrap(bytes("odd"))) ? oddity.apply(context) : "";
      return bytes(LayerHarness.text(super.apply(context, command)) + more);
    }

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

  final class Node {
    final NodeId id;
    final List<DurableRecord> journal = new ArrayList<>();
    final FakeSnapshots snapshots = new FakeSnapshots();
    LayerHarness harness;
    Machine machine;
    NodeCore core;

    Node(NodeId id) {
      this.id = id;
    }

    void start() {
      harness = new LayerHarness(id, new Incarnation(id.name().hashCode()));
      machine = new Machine();
      NodeContext context = harness.context(settings);
      journal.forEach(any -> context.random().nextLong()); // each harness has the same seed
      core = RealLayers.core(context, true, machine, snapshots);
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

  void start() {
    List.of(N1, N2, N3, OUTSIDER).forEach(id -> nodes.put(id, new Node(id)));
    nodes.values().forEach(Node::start);
    run(2000);
  }

  /** Commands arrive all the time, so the states are equal only at equal positions. */
  void run(int millis) {
    for (int i = 0; i < millis / 5; i++) {
      if (i % 20 == 0 && !idle) {
        nodes.get(N1).core.machine().submit(bytes("command"), outcome -> {});
      }
      nodes.values().stream().filter(node -> !stopped.contains(node.id)).forEach(Node::turn);
    }
  }

  Machine machine(NodeId id) {
    return nodes.get(id).machine;
  }

  Optional<String> warning(NodeId id) {
    return status(id).warning().filter(text -> text.contains("differ"));
  }

  NodeStatus status(NodeId id) {
    return nodes.get(id).core.report().status();
  }

  void ask(NodeId id) {
    results.clear();
    nodes.get(id).core.replication().verifier().verify(results::add, failures::add);
    run(4000);
  }

  StateComparison compare() {
    ask(N2);
    assertThat(failures).isEmpty();
    assertThat(results).hasSize(1);
    return results.get(0);
  }

  String refusal(NodeId id) {
    ask(id);
    assertThat(results).isEmpty();
    assertThat(failures).hasSize(1);
    return failures.get(0).getMessage();
  }
}
