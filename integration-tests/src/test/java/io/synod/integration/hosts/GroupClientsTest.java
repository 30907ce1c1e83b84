package io.synod.integration.hosts;

import static io.synod.integration.hosts.CounterHosts.PATIENCE;
import static io.synod.integration.hosts.CounterHosts.join;
import static io.synod.integration.hosts.CounterHosts.name;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.synod.api.host.GroupSpec;
import io.synod.api.host.GroupStatus;
import io.synod.api.host.HostChange;
import io.synod.api.host.HostInfo;
import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.node.Node;
import io.synod.api.plugin.Settings;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.client.ClientSettings;
import io.synod.client.SynodClient;
import io.synod.client.SynodClientBuilder;
import io.synod.examples.embedding.Counter;
import io.synod.runtime.Synod;
import io.synod.server.Main;
import io.synod.testkit.cluster.NodeAddresses;
import io.synod.testkit.decorator.ForwardingMachine;
import io.synod.transport.netty.NettySettings;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class GroupClientsTest {
  private static final byte[] NOTHING = new byte[0];
  private static final Settings PATIENT =
      Settings.DEFAULTS.with(ClientSettings.REQUEST_TIMEOUT, PATIENCE.multipliedBy(2));

  private final List<SynodClient> clients = new ArrayList<>();
  @TempDir
  private Path directory;
  private CounterHosts hosts;

  @BeforeEach
  void prepare() {
    hosts = new CounterHosts(directory);
  }

  @AfterEach
  void close() {
    clients.forEach(SynodClient::close);
    hosts.close();
  }

  /** Its time-out is longer than the test waits. */
  private SynodClientBuilder at(int host) {
    HostInfo info = await().atMost(PATIENCE).until(() -> hosts.host(host).hosts().stream()
        .filter(each -> each.name().equals(name(host))).findAny(), Optional::isPresent).get();
    return SynodClient.builder("synod").node(info.address().toString()).settings(PATIENT);
  }

  private SynodClient open(SynodClientBuilder builder) {
    clients.add(builder.build());
    return clients.get(clients.size() - 1);
  }

  private static long count(Outcome outcome) {
    assertThat(outcome).isInstanceOf(Outcome.Applied.class);
    return ByteBuffer.wrap(((Outcome.Applied) outcome).result()).getLong();
  }

  private static void assertRejected(CompletionStage<Outcome> outcome, String reason) {
    assertThat(join(outcome)).isInstanceOf(Outcome.Rejected.class).asString().contains(reason);
  }

  @Test
  void aNameLeadsToTheGroupThatHasItNow() throws Exception {
    hosts.start(1, 2, 3, 4); // n4 has no replica of the master, so it hears of changes late
    SynodClient client = open(at(4));
    SynodClient group = client.group("g");
    assertRejected(group.submit(NOTHING), "no group is named g");
    assertRejected(client.submit(NOTHING), "is a host of many groups");
    await().atMost(PATIENCE).until(() -> hosts.host(3).hosts().stream().filter(HostInfo::live)
        .count() == 4);
    for (int host : List.of(2, 4, 1)) {
      join(hosts.host(3).create(GroupSpec.named("g").on(List.of(name(host)))));
      assertThat(count(join(group.submit(NOTHING)))).isOne();
      assertThat(count(join(group.submit(NOTHING)))).isEqualTo(2);
      assertThat(join(group.readLog(Position.START, 1_000))).isInstanceOfSatisfying(
          LogOutcome.Commands.class, page -> assertThat(page.commands()).hasSize(2));
      join(hosts.host(3).change(new HostChange.Delete("g")));
      assertThat(hosts.host(host).group("g")).isEmpty();
      assertThat(join(group.read(NOTHING))).isInstanceOf(ReadOutcome.Failed.class)
          .asString().contains("is deleted");
    }
  }

  @Test
  void aGroupAtASingleNodeIsRefusedAndTheNodeStillServes() throws Exception {
    String address = NodeAddresses.free(1).get(0).listen().toString();
    try (Node node = Synod.node().set("synod.node", "n1").set("synod.members", "n1@" + address)
        .set("synod.storage", "memory").stateMachine(new Counter()).start()) {
      assertThat(count(join(node.submit(NOTHING)))).isOne();
      SynodClient client = open(SynodClient.builder("synod").node(address).settings(PATIENT));
      assertRejected(client.group("g").submit(NOTHING), "is a single node");
      assertThat(count(join(client.submit(NOTHING)))).isEqualTo(2);
    }
  }

  @Test
  void rolesAndFrameLimitsHoldInChannelsWithTls() throws Exception {
    hosts.machines = group -> new ForwardingMachine(new Counter()) {
      @Override
      public byte[] query(Context context, ByteBuffer query) {
        return query.hasRemaining() ? new byte[10_000] : super.query(context, query);
      }
    };
    keys("init");
    keys("user", "--role", "read", "reader");
    keys("user", "--role", "write", "writer");
    for (int host = 1; host <= 3; host++) {
      keys("node", name(host) + "@127.0.0.1");
      hosts.keys.put("synod.keys", directory.resolve("keys/" + name(host)).toString());
      hosts.start(host);
    }
    hosts.create("multi-paxos");
    SynodClient reader = open(at(1).keys(directory.resolve("keys/reader"))).group("g0");
    SynodClient writer = open(at(2).settings(PATIENT.with(NettySettings.MAX_FRAME, 4_096L))
        .keys(directory.resolve("keys/writer"))).group("g0");
    assertRejected(reader.submit(NOTHING), "allows no commands");
    assertRejected(writer.submit(new byte[10_000]), "max-frame");
    assertThat(count(join(writer.submit(NOTHING)))).isOne();
    assertThat(join(reader.read(new byte[1]))).isInstanceOf(ReadOutcome.Answer.class);
    assertThat(join(writer.read(new byte[1]))).isInstanceOf(ReadOutcome.Failed.class)
        .asString().contains("max-frame");
    assertThat(join(writer.readLog(Position.START, 1_000))).isInstanceOf(LogOutcome.Refused.class)
        .asString().contains("may not read the log");
    SynodClient member = open(at(1).keys(directory.resolve("keys/n3"))).group("g0");
    assertThat(count(join(member.submit(NOTHING)))).isEqualTo(2);
  }

  private void keys(String command, String... words) {
    assertThat(Main.commandLine().setOut(new PrintWriter(Writer.nullWriter())).execute(
        Stream.concat(Stream.of("keys", command, "--dir", directory.resolve("keys").toString()),
            Stream.of(words)).toArray(String[]::new))).isZero();
  }

  @Test
  void eachCommandIsAppliedOnceWhileHostsJoinDrainAndFail() throws Exception {
    hosts.start(1, 2, 3);
    List<String> groups = hosts.create(
        "multi-paxos", "multi-paxos", "vertical-paxos", "vertical-paxos", "cheap-paxos", "paxos");
    SynodClient client = open(at(1));
    AtomicBoolean done = new AtomicBoolean();
    List<CompletableFuture<Void>> loads = groups.stream().map(group -> CompletableFuture.runAsync(
        () -> countUntil(client.group(group), done), task -> new Thread(task).start())).toList();
    try {
      hosts.start(4);
      hosts.until(all -> all.hosts().size() == 4);
      join(hosts.any().change(new HostChange.Drain(name(1))));
      hosts.untilAll(each -> CounterHosts.isWhole(each) && !each.info().hosts().contains(name(1)));
      hosts.stop(1, 2);
    } finally {
      done.set(true);
    }
    loads.forEach(CounterHosts::join);
  }

  /** Three commands at a time, and three more when it is done. */
  private static void countUntil(SynodClient group, AtomicBoolean done) {
    long expected = 0;
    boolean last;
    do {
      last = done.get();
      for (var outcome : Stream.generate(() -> group.submit(NOTHING)).limit(3).toList()) {
        assertThat(count(join(outcome))).isEqualTo(++expected);
      }
    } while (!last);
  }

  @Test
  void manyGroupsNeedNoMoreThreadsAndRestWhileTheirClientIsConnected() throws Exception {
    hosts.start(1, 2, 3);
    List<String> groups = hosts.create(Collections
        .nCopies(Integer.getInteger("groups", 30), "multi-paxos").toArray(String[]::new));
    SynodClient client = open(at(1));
    for (long round = 1; round <= 2; round++) {
      for (var outcome : groups.stream().map(name -> client.group(name).submit(NOTHING)).toList()) {
        assertThat(count(join(outcome))).isEqualTo(round);
      }
      assertThat(Thread.getAllStackTraces().keySet())
          .filteredOn(thread -> thread.getName().contains("client")).hasSizeBetween(1, 8);
      if (round == 1) {
        hosts.untilAll(GroupStatus::resting);
      }
    }
  }
}
