package io.synod.integration.hosts;

import static io.synod.integration.hosts.CounterHosts.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.admin.AdminServer;
import io.synod.admin.ServerMetrics;
import io.synod.api.host.GroupId;
import io.synod.api.host.HostChange;
import io.synod.api.host.Overview;
import io.synod.api.node.Health;
import io.synod.api.node.Node;
import io.synod.api.node.NodeListener;
import io.synod.api.replication.ForwardingStateMachine;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.SnapshotContent;
import io.synod.api.transport.PeerAddress;
import io.synod.commands.node.ConfigurationLoader;
import io.synod.integration.harness.Examples;
import io.synod.runtime.config.NodeConfig;
import io.synod.runtime.host.ServerHost;
import io.synod.runtime.node.ReplicaProxy;
import io.synod.testkit.cluster.FreePorts;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class UnloadedGroupsTest {
  @TempDir Path directory;

  private final Map<String, Queue<WeakReference<StateMachine>>> machines =
      new ConcurrentHashMap<>();

  private CounterHosts start() throws Exception {
    CounterHosts hosts = new CounterHosts(directory);
    hosts.keys.put("synod.host.max-quiescent", "0");
    Function<GroupId, StateMachine> counters = hosts.machines;
    hosts.machines = group -> {
      StateMachine machine = counters.apply(group);
      machines.computeIfAbsent(group.name(), any -> new ConcurrentLinkedQueue<>())
          .add(new WeakReference<>(machine));
      return machine;
    };
    hosts.start(1, 2, 3);
    return hosts;
  }

  private long inHeap(String group) {
    System.gc();
    return machines.get(group).stream().filter(machine -> machine.get() != null).count();
  }

  private void awaitUnloaded(List<String> groups) {
    await().atMost(CounterHosts.PATIENCE).pollInterval(Duration.ofSeconds(1))
        .until(() -> groups.stream().allMatch(group -> inHeap(group) == 0));
  }

  private static long count(CompletionStage<Outcome> outcome) {
    return ByteBuffer.wrap(((Outcome.Applied) join(outcome)).result()).getLong();
  }

  @Test
  void anIdleGroupLeavesTheHeapAndServesAgainThroughTheSameNode() throws Exception {
    try (CounterHosts hosts = start()) {
      List<String> groups = hosts.create("multi-paxos", "multi-paxos", "multi-paxos", "paxos");
      hosts.assertCountTo(1, groups);
      Node held = hosts.replica("g0");
      Node deleted = hosts.replica("g1");
      hosts.replica("g2").addListener(new NodeListener() {});
      awaitUnloaded(List.of("g0", "g1", "g3"));

      assertThat(inHeap("g2")).as("with a listener").isPositive();
      assertThat(held.stopped()).isNotDone();
      assertThat(Stream.generate(() -> held.submit(new byte[0])).limit(3).toList())
          .extracting(UnloadedGroupsTest::count).containsExactly(2L, 3L, 4L);
      assertThat(count(hosts.any().client().group("g3").submit(new byte[0]))).isEqualTo(2);
      join(hosts.any().change(new HostChange.Delete("g1", false)));
      join(deleted.stopped());
    }
  }

  @Test
  void aRestartedHostChecksItsIdleGroupsAndUnloadsThemAgain() throws Exception {
    try (CounterHosts hosts = start()) {
      List<String> groups = hosts.create("multi-paxos", "multi-paxos");
      hosts.assertCountTo(1, groups);
      awaitUnloaded(groups);
      hosts.stop(3);
      hosts.assertCountTo(2, List.of("g1"));
      awaitUnloaded(groups);
      int starts = machines.get("g0").size();

      hosts.start(3);
      hosts.untilAll(CounterHosts::isWhole);
      assertThat(machines.get("g0")).hasSizeGreaterThan(starts);
      awaitUnloaded(groups);

      hosts.stop(1);
      hosts.assertCountTo(2, List.of("g0"));
      hosts.assertCountTo(3, List.of("g1"));
    }
  }

  @Test
  void aReplicaThatAnswersWithoutWakingStaysLoaded() throws Exception {
    try (CounterHosts hosts = start()) {
      hosts.assertCountTo(1, hosts.create("multi-paxos", "multi-paxos"));
      Node asked = join(hosts.host(1).replica("g0")).orElseThrow();
      Node peer = join(hosts.host(2).replica("g0")).orElseThrow();
      Node idleLater = join(hosts.host(1).replica("g1")).orElseThrow();
      join(asked.status());
      hosts.assertCountTo(2, List.of("g1"));

      // Without inHeap: on a busy machine, a collection can last longer than a replica may idle.
      await().atMost(CounterHosts.PATIENCE).until(() -> {
        boolean isPastDue = ReplicaProxy.isUnloaded(peer) && ReplicaProxy.isUnloaded(idleLater);
        assertThat(ReplicaProxy.isUnloaded(asked)).isFalse();
        join(asked.status());
        return isPastDue;
      });
    }
  }

  @Test
  void anUnloadedReplicaCanBeClosed() throws Exception {
    try (CounterHosts hosts = start()) {
      hosts.assertCountTo(1, hosts.create("multi-paxos"));
      Node held = hosts.replica("g0");
      awaitUnloaded(List.of("g0"));

      held.close();

      join(held.stopped());
      assertThat(join(held.submit(new byte[0]))).isInstanceOfSatisfying(Outcome.Rejected.class,
          rejected -> assertThat(rejected.reason()).isEqualTo(Outcome.Rejected.Reason.CLOSED));
    }
  }

  @Test
  void theAdminPortShowsAGroupWithoutLoadingIt() throws Exception {
    NodeConfig config = ConfigurationLoader.required(
        Examples.root().resolve("examples/hosts/h1.properties"), Map.of());
    try (CounterHosts hosts = start();
        ServerMetrics metrics = new ServerMetrics();
        AdminServer admin =
            new AdminServer((ServerHost) hosts.host(1), metrics, config, () -> Health.GOOD)) {
      String address = "127.0.0.1:" + FreePorts.find(1).get(0);
      admin.start(PeerAddress.parse(address));
      hosts.assertCountTo(1, hosts.create("multi-paxos"));
      awaitUnloaded(List.of("g0"));

      assertThat(URI.create("http://" + address + "/group?group=g0").toURL().openStream())
          .asString(StandardCharsets.UTF_8)
          .contains("\"g0\"")
          .containsPattern("\"replica\": ?null");
      assertThat(machines.get("g0")).hasSize(3);
    }
  }

  @Test
  void aReleaseThatFailsInOneIdleGroupEndsTheRollingRestart() throws Exception {
    try (CounterHosts hosts = start()) {
      List<String> groups = hosts.create("multi-paxos", "multi-paxos", "multi-paxos");
      hosts.assertCountTo(1, groups);
      awaitUnloaded(groups);
      hosts.stop(3);
      Function<GroupId, StateMachine> counters = hosts.machines;
      hosts.machines = group -> {
        if (group.name().equals("g2")
            && Thread.currentThread().getName().contains(CounterHosts.name(3).name())) {
          throw new IllegalStateException("a faulty release");
        }
        return counters.apply(group);
      };

      hosts.start(3);
      Overview checked = hosts.until(view -> view.groups().stream().allMatch(
          group -> CounterHosts.isWhole(group) || group.problems().toString().contains("faulty")));
      assertThat(checked.needing(CounterHosts.name(1)))
          .extracting(group -> group.info().id().name()).containsExactly("g2");
    }
  }

  @Test
  void anUnloadedStateCountsAlthoughItHasNoSnapshot() throws Exception {
    try (CounterHosts hosts = start()) {
      Function<GroupId, StateMachine> counters = hosts.machines;
      hosts.machines = group -> new Heavy(counters.apply(group));
      hosts.assertCountTo(1, hosts.create("multi-paxos"));
      awaitUnloaded(List.of("g0"));

      hosts.until(view -> view.warnings().toString().contains("loaded or not"));
      hosts.assertCountTo(2, List.of("g0"));
    }
  }

  /** As a typed state, it knows its size only from a snapshot: a fifth of the heap, and more. */
  private static final class Heavy extends ForwardingStateMachine {
    private final StateMachine inner;
    private volatile long bytes;

    Heavy(StateMachine inner) {
      this.inner = inner;
    }

    @Override
    protected StateMachine inner() {
      return inner;
    }

    @Override
    public SnapshotContent snapshot() {
      bytes = Runtime.getRuntime().maxMemory() / 100 * 21;
      return inner.snapshot();
    }

    @Override
    public Extras extras() {
      return new Extras() {
        @Override
        public long heapBytes() {
          return bytes;
        }
      };
    }
  }
}
