package io.synod.integration.hosts;

import static io.synod.integration.hosts.CounterHosts.join;
import static io.synod.integration.hosts.CounterHosts.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.HostChange;
import io.synod.api.replication.StateMachine;
import io.synod.examples.embedding.Counter;
import io.synod.runtime.HostBuilder;
import io.synod.runtime.Synod;
import io.synod.runtime.host.StoppedHosts;
import io.synod.runtime.host.SurvivingGroup;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each group has counted to 1 at all its copies, and then to 3 without those at n2. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StoppedHostsTest {
  private static final List<String> DURABLE =
      List.of("multi-paxos", "cheap-paxos", "vertical-paxos", "never-suspends");

  private Path directory;
  private CounterHosts old;
  private CounterHosts next;
  private int restored;

  @BeforeAll
  void loseACluster(@TempDir Path temporary) throws Exception {
    directory = temporary;
    old = new CounterHosts(directory.resolve("old"));
    next = new CounterHosts(directory.resolve("next"), 1);
    next.start(1);
    old.start(1, 2, 3);
    for (String variant : List.of("multi-paxos", "cheap-paxos", "vertical-paxos", "diskless")) {
      join(old.any().create(GroupSpec.named(variant).variant(variant).on(Stream.of(1, 2, 3)
          .limit(variant.startsWith("vertical") ? 2 : 3).map(CounterHosts::name).toList())));
    }
    Path manual = Files.writeString(directory.resolve("manual.properties"),
        "synod.variant = cheap-paxos\nsynod.cheap.failure-timeout = 0s\n");
    join(old.any().create(GroupSpec.named("never-suspends").variant(manual.toString())
        .on(List.of(name(1), name(2), name(3)))));
    old.create("multi-paxos");
    old.untilAll(CounterHosts::isWhole);
    for (String group : DURABLE) {
      join(join(old.host(2).replica(group)).orElseThrow().submit(new byte[0]));
    }
    old.stop(2);
    join(old.any().change(new HostChange.Delete("g0", true)));
    old.assertCountTo(2, DURABLE);
    join(old.replica("multi-paxos").snapshot());
    await().atMost(CounterHosts.PATIENCE).until(
        () -> join(old.replica("cheap-paxos").status()).configuration().acceptors().size() < 3);
    old.assertCountTo(3, DURABLE);
    old.close();
  }

  @AfterAll
  void stop() {
    old.close();
    next.close();
  }

  private StoppedHosts read(Path... directories) throws Exception {
    return reader().readStopped(List.of(directories));
  }

  private HostBuilder reader() {
    return Synod.host().set("synod.node", "any").set("synod.members", "any@127.0.0.1:1")
        .set("synod.storage.file.segment", "256K")
        .set("synod.data", directory.resolve("unused").toString())
        .machines(group -> new Counter());
  }

  private void assertRestoredWith(long count, SurvivingGroup group) throws IOException {
    String name = "restored-" + ++restored;
    try (InputStream backup = group.backup()) {
      join(next.any().restore(GroupSpec.named(name), backup));
    }
    next.assertCountTo(count + 1, List.of(name));
  }

  private Path copyOf(int host, Path copy) throws IOException {
    try (Stream<Path> files = Files.walk(old.data(host))) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, copy.resolve(old.data(host).relativize(file)));
      }
    }
    return copy;
  }

  @ParameterizedTest
  @CsvSource({
      "multi-paxos, 2 3, true, 3", "multi-paxos, 1, false, 3", "multi-paxos, 2, false, 1",
      "cheap-paxos, 2 1, true, 3", "cheap-paxos, 1 3, true, 3", "cheap-paxos, 2, false, 1",
      "vertical-paxos, 2 1, true, 3", "vertical-paxos, 2 3, false, 1",
      "never-suspends, 2 3, true, 3"}) // only the votes of the auxiliary have the last commands
  void aGroupKeepsWhatItsSurvivorsHoldAndSaysWhetherThatIsAll(
      String name, String hosts, boolean complete, long count) throws Exception {
    try (StoppedHosts stopped = read(
        Stream.of(hosts.split(" ")).map(Integer::valueOf).map(old::data).toArray(Path[]::new))) {
      SurvivingGroup group = stopped.read(name);
      assertThat(group.problems()).isEmpty();
      assertThat(group.isComplete()).isEqualTo(complete);
      assertRestoredWith(count, group);
    }
  }

  @Test
  void anotherStateMachineReadsNoGroupUnlessItWasRenamed() throws Exception {
    HostBuilder other = reader().machines(group -> renamed());
    try (StoppedHosts stopped = other.readStopped(List.of(old.data(1)))) {
      SurvivingGroup group = stopped.read("multi-paxos");
      assertThat(group.hasData()).isFalse();
      assertThat(group.problems()).singleElement().asString().contains(Counter.class.getName());
    }
    try (StoppedHosts stopped = reader().machines(group -> renamed())
        .set("synod.recover.written-by", Counter.class.getName())
        .readStopped(List.of(old.data(1)))) {
      assertRestoredWith(3, stopped.read("multi-paxos"));
    }
  }

  /** A counter of another class. */
  private static StateMachine renamed() {
    Counter counter = new Counter();
    return (StateMachine) Proxy.newProxyInstance(Counter.class.getClassLoader(),
        new Class<?>[] {StateMachine.class}, (self, call, values) -> call.invoke(counter, values));
  }

  @Test
  void anAuxiliaryAndACopyWithoutADiskHaveNoData() throws Exception {
    try (StoppedHosts stopped = read(old.data(3))) {
      assertThat(List.of("cheap-paxos", "vertical-paxos", "diskless")).map(stopped::read)
          .noneMatch(SurvivingGroup::hasData).noneMatch(SurvivingGroup::isComplete);
      assertThat(stopped.absent()).containsExactly(name(1), name(2));
    }
  }

  @Test
  void anAuxiliaryDoesNotMakeASuspendedAcceptorComplete() throws Exception {
    try (StoppedHosts stopped = read(old.data(2), old.data(3))) {
      SurvivingGroup group = stopped.read("cheap-paxos");
      assertThat(group.problems()).isEmpty();
      assertThat(group.hasData()).isTrue();
      assertThat(group.isComplete()).isFalse();
    }
  }

  @Test
  void aDeletedGroupDoesNotReturnFromAHostThatWasDown() throws Exception {
    try (StoppedHosts stopped = read(old.data(1), old.data(2))) {
      assertThat(stopped.groups()).containsAll(DURABLE).doesNotContain("g0");
    }
  }

  @Test
  void aDamagedCopyIsNamedAndLeftOut(@TempDir Path copy) throws Exception {
    try (Stream<Path> files = Files.walk(copyOf(1, copy).resolve("groups"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.write(file, new byte[100]);
      }
    }
    try (StoppedHosts stopped = read(copy, old.data(3))) {
      SurvivingGroup group = stopped.read("multi-paxos");
      assertThat(group.problems()).singleElement().asString().contains(copy + " cannot be read");
      assertThat(group.isComplete()).isFalse();
      assertRestoredWith(3, group);
    }
  }

  @Test
  void directoriesOfRunningHostsOfOtherClustersAndOfNoHostAreRefused() throws Exception {
    next.create("multi-paxos");
    assertThatThrownBy(() -> read(old.data(1), next.data(1))).hasMessageContaining("in use");
    assertThatThrownBy(() -> read(directory)).hasMessageContaining("not the data directory");
    next.stop(1);
    assertThatThrownBy(() -> read(old.data(1), next.data(1)))
        .hasMessageContaining("different clusters");
    next.start(1);
  }

  @Test
  void aDirectoryOfAnotherStorageIsRefusedAndNotTakenForEmpty(@TempDir Path other)
      throws Exception {
    try (CounterHosts rocks = new CounterHosts(other, 1)) {
      rocks.keys.put("synod.storage", "rocksdb");
      rocks.start(1);
      rocks.assertCountTo(1, rocks.create("multi-paxos"));
      rocks.stop(1);
      assertThatThrownBy(() -> read(rocks.data(1))).hasMessageContaining("storage convert");
      try (StoppedHosts stopped =
          reader().set("synod.storage", "rocksdb").readStopped(List.of(rocks.data(1)))) {
        assertRestoredWith(1, stopped.read("g0"));
      }
    }
  }

  @Test
  void aRetiredDirectoryStartsNoHostButCanBeRecoveredAgain() throws Exception {
    for (int attempt = 0; attempt < 2; attempt++) {
      try (StoppedHosts stopped = read(old.data(1))) {
        stopped.retire();
        assertRestoredWith(3, stopped.read("multi-paxos"));
      }
    }
    assertThatThrownBy(() -> old.start(1)).hasMessageContaining("recovered for a new cluster");
  }
}
