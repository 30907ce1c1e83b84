package io.synod.integration.hosts;

import static io.synod.integration.hosts.CounterHosts.PATIENCE;
import static io.synod.integration.hosts.CounterHosts.join;
import static io.synod.integration.hosts.CounterHosts.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.host.GroupId;
import io.synod.api.host.GroupInfo;
import io.synod.api.host.GroupPlacement;
import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.node.NodeObserver;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.StateMachine;
import io.synod.examples.embedding.Counter;
import io.synod.node.finding.Finding;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application that says where its groups are, when they start, and what they begin with. */
@Tag("slow")
class ApplicationPlacementTest {
  private static final GroupSpec SPEC = GroupSpec.named("g");
  private static final List<String> G = List.of("g");

  @TempDir
  private Path directory;
  private CounterHosts hosts;

  @BeforeEach
  void prepare() {
    hosts = new CounterHosts(directory.resolve("hosts"));
  }

  @AfterEach
  void close() {
    hosts.close();
  }

  private static List<NodeId> names(int... numbers) {
    return IntStream.of(numbers).mapToObj(CounterHosts::name).toList();
  }

  private GroupInfo awaitAt(String group, int... numbers) {
    return await().atMost(PATIENCE).until(() -> hosts.any().group(group).orElseThrow(),
        now -> !now.moving() && Set.copyOf(now.hosts()).equals(Set.copyOf(names(numbers))));
  }

  private void assertRefused(HostChange change, String why) {
    assertThatThrownBy(() -> join(hosts.any().change(change)))
        .hasCauseInstanceOf(IllegalArgumentException.class).hasMessageContaining(why);
  }

  @Test
  void hostsAddAndRemoveTheirOwnReplicasAtTheSameTime() throws Exception {
    hosts.start(1, 2, 3);
    join(hosts.any().create(SPEC.on(names(1))));
    hosts.assertCountTo(1, G);
    assertRefused(new HostChange.RemoveReplica("g", name(1)), "the only replica");
    IntStream.of(1, 2, 3)
        .mapToObj(i -> hosts.host(i).change(new HostChange.AddReplica("g", name(i)))).toList()
        .forEach(CounterHosts::join);
    assertThat(awaitAt("g", 1, 2, 3).placement()).isEqualTo(GroupPlacement.MANUAL);
    join(hosts.any().change(new HostChange.RemoveReplica("g", name(1))));
    awaitAt("g", 2, 3);
    hosts.assertCountTo(2, G);

    assertRefused(HostChange.Configure.of("g").copies(3), "add-replica");
    join(hosts.any().change(new HostChange.SetPlacement("g", GroupPlacement.EVERY_HOST)));
    awaitAt("g", 1, 2, 3);
    assertRefused(new HostChange.RemoveReplica("g", name(1)), "is at every host");
    assertRefused(new HostChange.Create(GroupSpec.named("cheap").variant("cheap-paxos")
        .placement(GroupPlacement.EVERY_HOST)), "any number of hosts");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aReplicaIsMadeAgainOnlyWhenTheOldStateMachineIsClosed(int copies) throws Exception {
    WatchedMachines first = new WatchedMachines();
    for (int host = 1; host <= 3; host++) {
      WatchedMachines own = host == 1 ? first : new WatchedMachines();
      hosts.options = builder -> builder.machines(own);
      hosts.start(host);
    }
    int[] all = IntStream.rangeClosed(1, copies).toArray();
    join(hosts.any().create(SPEC.on(names(all))));
    hosts.assertCountTo(1, G);
    Node old = join(hosts.host(1).replica("g")).orElseThrow();
    join(old.snapshot());
    hosts.assertCountTo(2, G);
    join(hosts.any().change(new HostChange.Move("g", name(1), name(1))));
    join(old.stopped());
    awaitAt("g", all);
    hosts.assertCountTo(3, G);
    assertThat(first.made).hasSize(2);
    assertThat(first.doubled).isEmpty();
  }

  @Test
  void aReplicaVotesWithoutWarningsUntilItsStateMachineMayStart() throws Exception {
    CompletableFuture<Void> beans = new CompletableFuture<>();
    List<String> warnings = new CopyOnWriteArrayList<>();
    NodeObserver observer = new NodeObserver() {
      @Override
      public void warned(String line) {
        warnings.add(line);
      }
    };
    WatchedMachines late = new WatchedMachines();
    hosts.options = builder -> builder.machines(new WatchedMachines()).observer(observer);
    hosts.start(2, 3);
    hosts.options =
        builder -> builder.machines(late).machinesStartAfter(group -> beans).observer(observer);
    hosts.start(1);
    join(hosts.any().create(SPEC.on(names(2, 1, 3))));
    CompletionStage<Optional<Node>> replica = hosts.host(1).replica("g");
    await().during(Duration.ofNanos(2 * Finding.GRACE_NANOS)).atMost(PATIENCE).untilAsserted(() -> {
      assertThat(warnings).isEmpty();
      assertThat(replica).isNotDone();
    });
    assertThat(join(hosts.host(1).overview()).warnings()).isEmpty();
    hosts.stop(3);
    hosts.assertCountTo(1, G);
    beans.complete(null);
    assertThat(join(join(replica).orElseThrow().submit(new byte[0]))).isInstanceOfSatisfying(
        Outcome.Applied.class,
        it -> assertThat(ByteBuffer.wrap(it.result()).getLong()).isEqualTo(2));
  }

  @Test
  void allHostsMayImportAtEachStartAndOneDoes() throws Exception {
    hosts.start(1, 2, 3);
    GroupSpec spec = SPEC.placement(GroupPlacement.EVERY_HOST);
    Callable<StateMachine> broken = () -> {
      throw new IOException("no such file");
    };
    assertThatThrownBy(() -> join(hosts.any().importState(spec, broken)))
        .hasMessageContaining("no such file");
    Callable<StateMachine> filled = () -> {
      StateMachine counter = new Counter();
      counter.restore(
          new ByteArrayInputStream(ByteBuffer.allocate(Long.BYTES).putLong(41).array()));
      return counter;
    };
    List<GroupId> ids = IntStream.of(1, 2, 3).mapToObj(i -> hosts.host(i).importState(spec, filled))
        .toList().stream().map(CounterHosts::join).distinct().toList();
    awaitAt("g", 1, 2, 3);
    hosts.assertCountTo(42, G);
    IntStream.of(1, 2, 3).forEach(
        i -> assertThat(ids).containsExactly(join(hosts.host(i).importState(spec, broken))));
    join(hosts.any().create(GroupSpec.named("empty")));
    assertThatThrownBy(() -> join(hosts.any().importState(GroupSpec.named("empty"), filled)))
        .hasMessageContaining("created without data");
  }

  @Test
  void aBackupOfAllGroupsKeepsTheirPlacement() throws Exception {
    hosts.start(1, 2, 3);
    join(hosts.any().create(SPEC.on(names(3, 2)).placement(GroupPlacement.MANUAL)));
    join(hosts.any().create(GroupSpec.named("all").placement(GroupPlacement.EVERY_HOST)));
    join(hosts.any().backupAll(directory.resolve("backup"), line -> {}));
    Stream.of("g", "all").forEach(group -> join(hosts.any().change(new HostChange.Delete(group))));
    assertThat(join(hosts.any().restoreAll(directory.resolve("backup"), line -> {}))).isEmpty();
    assertThat(awaitAt("g", 2, 3).placement()).isEqualTo(GroupPlacement.MANUAL);
    assertThat(awaitAt("all", 1, 2, 3).placement()).isEqualTo(GroupPlacement.EVERY_HOST);
  }
}
