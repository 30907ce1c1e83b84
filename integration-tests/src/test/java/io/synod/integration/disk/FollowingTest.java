package io.synod.integration.disk;

import static io.synod.integration.disk.Warehouses.PATIENCE;
import static io.synod.integration.disk.Warehouses.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.synod.api.log.LogOutcome;
import io.synod.api.log.Position;
import io.synod.api.log.StateStream;
import io.synod.api.membership.Change;
import io.synod.api.membership.ChangeOutcome;
import io.synod.api.model.InstanceId;
import io.synod.api.model.Role;
import io.synod.api.plugin.Settings;
import io.synod.client.SynodClient;
import io.synod.examples.disk.Inventory;
import io.synod.examples.disk.Mirror;
import io.synod.files.LogFiles;
import io.synod.files.OsDisk;
import io.synod.testkit.decorator.ForwardingMachine;
import io.synod.testkit.servers.PostgresServer;
import io.synod.tools.cluster.ServerProcess;
import io.synod.transport.netty.NettySettings;
import io.synod.typed.StateCopy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class FollowingTest {
  @TempDir
  private Path directory;

  private static SynodClient client(Warehouses all, int node) {
    return SynodClient.builder(Warehouses.NAME).node("" + all.nodes.addresses().get(node)).build();
  }

  @ParameterizedTest
  @ValueSource(strings = {"synod.log.keep-bytes=1M", "synod.variant=diskless"})
  void aConsumerThatChangesReplicasSeesEachAppliedCommandOnce(String key) throws Exception {
    try (Warehouses all = new Warehouses(directory, key); SynodClient client = client(all, 1)) {
      all.machines = Warehouses::inHeap;
      all.start();
      assertThatThrownBy(() -> Warehouses.shop(all.nodes.node(0))
          .submit(new Inventory.Reserve("none", 1))).hasMessageContaining("cannot take");
      all.restock(0, 100);
      List<Object> seen = new ArrayList<>();
      String stored = Position.START.toString();
      for (int turn = 0; seen.size() < 100; turn++) {
        Position after = Position.parse(stored);
        var page = (LogOutcome.Commands) join(turn % 4 == 3 ? client.readLog(after, 1)
            : all.nodes.node(turn % 4).readLog(after, 500));
        assertThat(page.commands()).hasSizeLessThan(10)
            .allSatisfy(applied -> Inventory.TYPES.command(applied).ifPresent(seen::add));
        stored = page.next().toString();
      }
      assertThat(seen).isEqualTo(
          IntStream.range(0, 100).mapToObj(i -> new Inventory.Restock("item " + i, 1)).toList());
      Position end = Position.parse(stored);
      assertThat(List.of(new Position("other", end.instance(), end.index(), end.digest()),
          new Position(end.cluster(), end.instance(), end.index(), end.digest() + 1),
          new Position(end.cluster(), end.instance().plus(1_000), end.index(), end.digest())))
          .allMatch(foreign -> join(client.readLog(foreign, 1)) instanceof LogOutcome.Refused);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "cheap-paxos", "vertical-paxos", "disk-paxos"})
  void aClientFollowsThroughARestartAndBeginsAtANewMember(String variant) throws Exception {
    try (Warehouses all = new Warehouses(directory, "synod.variant=" + variant)) {
      all.start();
      all.restock(0, 50);
      all.snapshot(0);
      all.restock(0, 20);
      all.nodes.kill(0);
      all.nodes.start(0);
      all.nodes.start(3);
      await().atMost(PATIENCE).until(() -> join(all.nodes.node(0).membership().change(
          new Change.Add(all.nodes.seat(3).as(Role.LEARNER)), line -> {})),
          ChangeOutcome.Active.class::isInstance);
      all.restock(3, 10);
      for (int node = 0; node < 4; node++) {
        try (SynodClient client = client(all, node)) {
          assertThat(follow(client, 80)).isEqualTo(all.stock);
        }
      }
    }
  }

  private static Map<String, Long> follow(SynodClient client, int commands) {
    List<Object> seen = new ArrayList<>();
    for (Position after = Position.START; seen.size() < commands; ) {
      var page = (LogOutcome.Commands) join(client.readLog(after, 500));
      page.commands().forEach(applied -> Inventory.TYPES.command(applied).ifPresent(seen::add));
      after = page.next();
    }
    return seen.stream().collect(Collectors.groupingBy(
        command -> ((Inventory.Restock) command).item(), Collectors.counting()));
  }

  @Test
  void aClientIsToldWhichLimitTheEventsOfACommandExceed() throws Exception {
    try (Warehouses all = new Warehouses(directory);
        SynodClient client = SynodClient.builder(Warehouses.NAME)
            .settings(Settings.DEFAULTS.with(NettySettings.MAX_FRAME, 2L << 20))
            .node("" + all.nodes.addresses().get(0)).build()) {
      all.machines = () -> new ForwardingMachine(Warehouses.inHeap()) {
        @Override
        public byte[] apply(Context context, ByteBuffer command) {
          context.emit(new byte[3 << 20]);
          return super.apply(context, command);
        }
      };
      all.start();
      all.restock(0, 1);
      assertThat(join(client.readLog(Position.START, 1 << 20))).isInstanceOfSatisfying(
          LogOutcome.Refused.class, refused -> assertThat(refused.detail()).contains("max-frame"));
      assertThat(((LogOutcome.Commands) join(all.nodes.node(0).readLog(Position.START, 1)))
          .commands().get(0).events().get(0)).hasSize(3 << 20);
    }
  }

  @Test
  void aClientIsToldThatItsPositionIsGoneOnlyIfNoReplicaHasIt() throws Exception {
    try (Warehouses all = new Warehouses(directory, "synod.log.keep-bytes=0")) {
      all.start();
      all.restock(0, 10);
      for (int node = 0; node < 3; node++) {
        InstanceId saved = all.snapshot(node).last();
        all.nodes.stop(node);
        all.nodes.start(node);
        assertThat(join(all.nodes.node(node).readLog(Position.START, 1)))
            .isEqualTo(new LogOutcome.Truncated(Position.after(saved)));
        try (SynodClient client = client(all, 0)) {
          assertThat(join(client.readLog(Position.START, 1)))
              .isInstanceOf(node < 2 ? LogOutcome.Commands.class : LogOutcome.Truncated.class);
        }
      }
    }
  }

  @Test
  void aTableInPostgresStaysEqualWhileNodesAndConsumerAreKilled() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    try (PostgresServer postgres = PostgresServer.start();
        Connection database = DriverManager.getConnection(postgres.url());
        Warehouses all = new Warehouses(directory, "synod.snapshot.every-bytes=64K")) {
      all.start();
      all.restock(0, 10);
      for (int node = 0; node < 3; node++) { // the consumer must begin with the state
        all.snapshot(node);
        all.nodes.stop(node);
        new OsDisk().deleteTree(all.nodes.data(node).resolve(LogFiles.NAME));
        all.nodes.start(node);
      }
      List<String> mirror = ServerProcess.program(System.getProperty("java.class.path"),
          Mirror.class.getName(), postgres.url(), Warehouses.NAME,
          "" + all.nodes.addresses().get(0));
      for (int round = 0; round < 4; round++) {
        try (ServerProcess killed = ServerProcess.start(directory, mirror, Map.of())) {
          awaitEqual(database, all);
          int victim = round % 3;
          all.restock(victim, 1_000);
          all.nodes.kill(victim);
          all.restock((victim + 1) % 3, 1_000);
          all.nodes.start(victim);
          all.restock(victim, 3_000);
          if (round == 3) {
            awaitEqual(database, all);
          }
        }
      }
    }
  }

  private static void awaitEqual(Connection database, Warehouses all) {
    await().atMost(PATIENCE).ignoreExceptionsInstanceOf(SQLException.class).until(() -> {
      Map<String, Long> table = new TreeMap<>();
      try (Statement sql = database.createStatement();
          ResultSet rows = sql.executeQuery("select item, free from stock")) {
        while (rows.next()) {
          table.put(rows.getString(1), rows.getLong(2));
        }
      }
      return table.equals(all.stock);
    });
  }

  @Test
  void aConsumerReadsALargeStateAtOnePositionAndFollowsFromThere() throws Exception {
    try (Warehouses all = new Warehouses(directory); SynodClient client = client(all, 1)) {
      all.start();
      for (int i = 0; i < 40; i++) {
        String item = i + "x".repeat(500_000);
        Warehouses.shop(all.nodes.node(0)).submit(new Inventory.Restock(item, 1));
        all.stock.put(item, 1L);
      }
      for (var source : List.<StateStream.Source>of(client::readLog, all.nodes.node(2)::readLog)) {
        Map<String, Long> copy = new TreeMap<>();
        Position after = StateCopy.of(Inventory.TYPES).fields(state -> all.restock(0, 20))
            .table(Inventory::free, copy::put).read(source);
        var rest = (LogOutcome.Commands) join(all.nodes.node(0).readLog(after, 1 << 20));
        rest.commands().forEach(applied -> Inventory.TYPES.command(applied).ifPresent(
            command -> copy.merge(((Inventory.Restock) command).item(), 1L, Long::sum)));
        assertThat(copy.equals(all.stock)).as("the copy is equal").isTrue();
      }
    }
  }
}
