package io.synod.integration.hosts;

import static io.synod.integration.hosts.CounterHosts.PATIENCE;
import static io.synod.integration.hosts.CounterHosts.join;
import static io.synod.integration.hosts.CounterHosts.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.Host;
import io.synod.api.host.HostChange;
import io.synod.api.host.HostInfo;
import io.synod.api.host.Overview;
import io.synod.api.model.Ballot;
import io.synod.api.model.NodeId;
import io.synod.api.node.Node;
import io.synod.api.storage.StorageException;
import io.synod.examples.disk.Inventory;
import io.synod.examples.disk.Warehouse;
import io.synod.examples.embedding.Counter;
import io.synod.testkit.decorator.ForwardingMachine;
import io.synod.tools.cluster.Directories;
import io.synod.typed.Context;
import io.synod.typed.TypedClient;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostsTest {
  @TempDir
  private Path directory;
  private CounterHosts hosts;

  @BeforeEach
  void prepare() {
    hosts = new CounterHosts(directory);
  }

  @AfterEach
  void close() {
    hosts.close();
  }

  @Test
  void groupsOfSeveralVariantsSurviveAFailureAndARestartOfAllHosts() throws Exception {
    hosts.start(1, 2, 3);
    List<String> groups = hosts.create("multi-paxos", "paxos", "vertical-paxos", "cheap-paxos");
    hosts.assertCountTo(1, groups);
    hosts.stop(1, 2, 3);
    hosts.start(1, 2, 3);
    hosts.assertCountTo(2, groups);
    hosts.stop(1);
    hosts.assertCountTo(3, groups.subList(0, 2));
  }

  private void startInZones(String... zones) throws Exception {
    for (int i = 0; i < zones.length; i++) {
      hosts.keys.put("synod.host.zone", zones[i]);
      hosts.start(i + 1);
    }
  }

  private List<String> sitesOf(String group) {
    return CounterHosts.join(hosts.replica(group).status()).configuration().members().stream()
        .map(member -> member.site().orElse("none") + " " + member.id().name().split("-", 2)[1])
        .sorted().toList();
  }

  @Test
  @Tag("slow")
  void aGroupWithARuleHasTheZonesAsSitesAndMovesWithinThem() throws Exception {
    startInZones("a", "b", "c");
    List<String> groups = hosts.create("multi-paxos+sites:write=2/1", "multi-paxos");
    hosts.assertCountTo(1, groups);
    assertThat(sitesOf("g0")).containsExactly("a n1", "b n2", "c n3");
    assertThat(sitesOf("g1")).containsExactly("none n1", "none n2", "none n3");
    CounterHosts.join(
        hosts.any().change(HostChange.Configure.of("g1").quorum("sites:write=b/1+2/1")));
    await().atMost(CounterHosts.PATIENCE).until(() -> sitesOf("g1").equals(sitesOf("g0")));
    hosts.until(all -> all.stoppedByZone().equals(Map.of("a", 0, "b", 1, "c", 0)));

    // Pinned, or the balance could move its replica in c to the new host first.
    CounterHosts.join(hosts.any().change(new HostChange.Lead("g0", CounterHosts.name(1))));
    hosts.keys.put("synod.host.zone", "c");
    hosts.start(4);
    hosts.until(all -> all.countHosts(HostInfo::live) == 4);
    assertThatThrownBy(() -> CounterHosts.join(hosts.any().change(
        new HostChange.Move("g0", CounterHosts.name(2), CounterHosts.name(4)))))
        .hasMessageContaining("must be in the zone b");
    CounterHosts.join(hosts.any().change(new HostChange.Drain(CounterHosts.name(3))));
    hosts.untilAll(group -> CounterHosts.isWhole(group)
        && !group.info().hosts().contains(CounterHosts.name(3)));
    hosts.stop(1, 2, 3, 4);
    startInZones("a", "b", "c", "c");
    hosts.assertCountTo(2, groups);
    assertThat(sitesOf("g0")).containsExactly("a n1", "b n2", "c n4");
  }

  @Test
  @Tag("slow")
  void aRuleNeedsHostsWithZones() throws Exception {
    hosts.start(1, 2, 3);
    assertThatThrownBy(() -> hosts.create("multi-paxos+sites:write=2/1"))
        .hasMessageContaining("synod.host.zone");
  }

  @Test
  @Tag("slow")
  void replicaThatFailedOnFullDiskStartsAgainWhenThereIsSpace() throws Exception {
    AtomicBoolean full = new AtomicBoolean(true);
    AtomicInteger starts = new AtomicInteger();
    hosts.machines = group -> {
      starts.incrementAndGet();
      return new ForwardingMachine(new Counter()) {
        @Override
        public byte[] apply(Context context, ByteBuffer command) {
          if (full.getAndSet(false)) {
            throw new UncheckedIOException(new StorageException("No space left on device"));
          }
          return super.apply(context, command);
        }
      };
    };
    hosts.start(1, 2, 3);
    List<String> groups = hosts.create("multi-paxos");

    hosts.replica("g0").submit(new byte[0]);

    hosts.untilAll(group -> starts.get() == 4 && CounterHosts.isWhole(group));
    hosts.assertCountTo(2, groups);
  }

  @Test
  @Tag("slow")
  void whatCannotBeDoneIsRefusedWithItsReason() throws Exception {
    hosts.keys.put("synod.host.max-copies", "2");
    hosts.start(1, 2, 3);
    hosts.create("multi-paxos", "multi-paxos");
    Host host = hosts.host(2);
    assertRefused(host.create(GroupSpec.named("third")), "too many groups");
    assertRefused(host.create(GroupSpec.named("g0").variant("paxos")), "exists already");
    assertRefused(host.create(GroupSpec.named("x").variant("abd")), "no state machine");
    assertRefused(host.create(GroupSpec.named("x").variant("raft")), "no variant is named 'raft'");
    assertRefused(host.create(GroupSpec.named("x").passives(List.of("d@disk:///d"))), "allowed");
    assertRefused(host.change(new HostChange.Delete("x")), "no group is named x");
    assertRefused(host.change(new HostChange.Drain(name(9))), "no host is named n9");
    assertRefused(host.change(new HostChange.Remove(name(1))), "still runs");
    join(host.change(new HostChange.Delete("g1")));
    assertRefused(host.change(new HostChange.Move("g1", name(1), name(1))), "g1 is deleted");
    assertThat(join(host.replica("g1"))).isEmpty();
  }

  private static void assertRefused(CompletionStage<?> stage, String reason) {
    assertThatThrownBy(() -> join(stage)).cause().isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(reason);
  }

  @Test
  @Tag("slow")
  void groupsThatHangOrFailDoNotStopTheOthers() throws Exception {
    CompletableFuture<Void> released = new CompletableFuture<>();
    hosts.machines = group -> new ForwardingMachine(new Counter()) {
      @Override
      public byte[] apply(Context context, ByteBuffer command) {
        if (group.name().equals("g1")) {
          throw new IllegalStateException("the counter is broken");
        } else if (!group.name().equals("g0")) {
          released.join();
        }
        return super.apply(context, command);
      }
    };
    hosts.start(1, 2, 3);
    List<String> groups =
        hosts.create(Collections.nCopies(8, "multi-paxos").toArray(String[]::new));
    groups.subList(1, 8).forEach(group -> hosts.replica(group).submit(new byte[0]));
    Overview overview = hosts.until(all -> all.groups().stream()
        .filter(group -> group.problems().toString().matches(".*(is broken|is in apply).*"))
        .count() == 7);
    hosts.assertCountTo(1, List.of("g0"));
    released.complete(null);
    assertThat(overview.groups().get(1).problems().toString()).contains("the counter is broken");
    assertThat(overview.groups().get(2).problems().toString()).contains("state machine");
  }

  @Test
  @Tag("slow")
  void restingGroupsKeepTheirLeaderAndWakeForARequestOrADeadline() throws Exception {
    CompletableFuture<Void> deadlinePassed = new CompletableFuture<>();
    hosts.machines = group -> group.name().equals("g2") ? new Alarm(deadlinePassed) : new Counter();
    hosts.start(1, 2, 3);
    List<String> groups = hosts.create("multi-paxos", "vertical-paxos", "multi-paxos");
    hosts.assertCountTo(1, groups);
    hosts.untilAll(group -> group.resting() && CounterHosts.isWhole(group));
    List<Ballot> ballots = promised(groups);
    assertThat(deadlinePassed).succeedsWithin(PATIENCE);
    assertThat(join(hosts.replica("g0").status()).problem()).isEmpty();
    hosts.assertCountTo(2, groups);
    assertThat(promised(groups)).isEqualTo(ballots);
  }

  private List<Ballot> promised(List<String> groups) {
    return groups.stream().map(group -> join(hosts.replica(group).status()).promised()).toList();
  }

  /** Has a deadline long after a replica begins to rest. */
  private static final class Alarm extends ForwardingMachine {
    private final CompletableFuture<Void> passed;
    private OptionalLong deadline = OptionalLong.empty();

    Alarm(CompletableFuture<Void> passed) {
      super(new Counter());
      this.passed = passed;
    }

    @Override
    public byte[] apply(Context context, ByteBuffer command) {
      deadline = OptionalLong.of(context.timeMillis() + 7_000);
      return super.apply(context, command);
    }

    @Override
    public OptionalLong nextDeadlineMillis(long timeMillis) {
      if (timeMillis >= deadline.orElse(Long.MAX_VALUE)) {
        passed.complete(null);
      }
      return deadline;
    }
  }

  @Test
  @Tag("slow")
  void groupsAndTheMasterMoveToANewHostAndAwayFromADrainedOne() throws Exception {
    hosts.start(1, 2, 3);
    List<String> groups = hosts.create("multi-paxos", "paxos", "vertical-paxos", "cheap-paxos",
        "diskless", "vertical-paxos", "multi-paxos+lease", "unstable-processes");
    hosts.assertCountTo(1, groups);
    hosts.start(4);
    hosts.until(all -> all.hosts().size() == 4 && all.hosts().get(3).copies() >= 5);
    join(hosts.any().change(new HostChange.Drain(name(1))));
    hosts.untilAll(group -> CounterHosts.isWhole(group) && !group.info().hosts().contains(name(1)));
    hosts.stop(1);
    await().atMost(PATIENCE).until(() -> !hosts.any().hosts().get(0).live());
    join(hosts.any().change(new HostChange.Remove(name(1))));
    hosts.assertCountTo(2, groups);
    assertThat(hosts.any().hosts()).hasSize(3);
  }

  @Test
  @Tag("slow")
  void aStateOnDiskMovesAndLeavesNoFilesBehind() throws Exception {
    hosts.machines = group -> Warehouse.machine();
    hosts.start(1, 2, 3);
    join(hosts.any().create(GroupSpec.named("g").on(List.of(name(1)))));
    shop().submit(new Inventory.Restock("bolt", 7));
    await().atMost(PATIENCE).ignoreExceptions()
        .until(() -> join(hosts.replica("g").snapshot()) != null);
    assertThat(hosts.data(1).resolve("groups")).isNotEmptyDirectory();
    join(hosts.any().change(new HostChange.Move("g", name(1), name(2))));
    hosts.untilAll(CounterHosts::isWhole);
    assertThat(shop().query(new Inventory.Stock("bolt"))).isEqualTo(7);
    await().atMost(PATIENCE)
        .untilAsserted(() -> assertThat(hosts.data(1).resolve("groups")).isEmptyDirectory());
  }

  private TypedClient<Inventory> shop() {
    Node node = hosts.replica("g");
    return new TypedClient<>(Inventory.TYPES, node::submit, node::read);
  }

  @Test
  @Tag("slow")
  void aGroupWithPassiveAcceptorsMoves() throws Exception {
    hosts.keys.put("synod.passive.allowed", directory.toString());
    hosts.start(1, 2, 3);
    List<String> disks = new ArrayList<>();
    for (String disk : List.of("d1", "d2", "d3")) {
      Path its = Files.createDirectory(directory.resolve(disk));
      disks.add(disk + "@disk://" + its.toUri().getRawPath());
    }
    join(hosts.any().create(
        GroupSpec.named("g").variant("disk-paxos").passives(disks).on(List.of(name(1), name(2)))));
    hosts.assertCountTo(1, List.of("g"));
    join(hosts.any().change(new HostChange.Move("g", name(1), name(3))));
    hosts.untilAll(CounterHosts::isWhole);
    hosts.assertCountTo(2, List.of("g"));
  }

  @Test
  @Tag("slow")
  void anOldCopyOfAHostIsRefusedAndAnEmptyOneGetsItsGroupsAgain() throws Exception {
    hosts.start(1, 2, 3);
    List<String> groups = hosts.create("multi-paxos", "vertical-paxos", "vertical-paxos");
    hosts.assertCountTo(1, groups);
    hosts.stop(1);
    Path old = directory.resolve("old");
    try (Stream<Path> files = Files.walk(hosts.data(1))) {
      for (Path file : files.toList()) {
        Files.copy(file, old.resolve(hosts.data(1).relativize(file)));
      }
    }
    hosts.start(1);
    hosts.until(all -> all.problems().isEmpty());
    hosts.assertCountTo(2, groups);
    hosts.stop(1);
    Directories.delete(hosts.data(1));
    Files.move(old, hosts.data(1));
    hosts.start(1);
    assertThat(hosts.host(1).stopped()).failsWithin(PATIENCE).withThrowableThat()
        .withMessageContaining("Start the host with its latest directory");
    hosts.stop(1);
    Directories.delete(hosts.data(1));
    hosts.start(1);
    hosts.until(all -> all.problems().isEmpty());
    hosts.untilAll(CounterHosts::isWhole);
    hosts.stop(2);
    hosts.assertCountTo(3, groups);
  }

  @Test
  @Tag("slow")
  void healthyGroupsGoOnWithoutTheMaster() throws Exception {
    hosts.start(1, 2, 3, 4, 5);
    hosts.until(all -> all.hosts().size() == 5);
    List<NodeId> others = List.of(name(4), name(5));
    join(hosts.any().create(GroupSpec.named("a").variant("vertical-paxos").on(others)));
    join(hosts.any().create(GroupSpec.named("b").on(others)));
    hosts.untilAll(GroupStatus::resting);
    hosts.stop(1, 2, 3);
    hosts.assertCountTo(1, List.of("a", "b"));
  }

  @Test
  @Tag("slow")
  void theOverviewShowsTheProblemOfAReplicaThatIsAwake() throws Exception {
    hosts.start(1, 2, 3);
    Node replica = join(hosts.host(1).replica(hosts.create("multi-paxos").get(0))).orElseThrow();
    hosts.stop(2, 3);
    replica.submit(new byte[0]);
    hosts.until(all -> !all.groups().get(0).resting() && join(replica.status()).problem()
        .map(problem -> "the copy at n1: " + problem)
        .filter(all.groups().get(0).problems()::contains).isPresent());
  }
}
