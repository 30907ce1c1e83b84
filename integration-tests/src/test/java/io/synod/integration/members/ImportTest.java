package io.synod.integration.members;

import static io.synod.integration.members.NewNodes.change;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.node.Node;
import io.synod.api.replication.StateMachine;
import io.synod.integration.harness.QuickFounding;
import io.synod.runtime.NodeBuilder;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Query;
import io.synod.typed.StateClient;
import io.synod.typed.Table;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.rocksdb.RocksStateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cluster begins with the data of a filled state machine. */
@Tag("slow")
class ImportTest {
  private static final Types<Shop> TYPES =
      Types.of(1, Shop.class).add(2, Price.class).add(3, Rename.class);
  private static final Types<Office> OFFICE = Types.of(1, Office.class).add(2, Urge.class);

  @TempDir
  private Path directory;
  private NewNodes nodes;

  record Shop(List<String> names, Table<String, Integer> prices) {}

  record Price(String item) implements Query<Shop, String> {
    @Override
    public String answer(Shop shop, Context context) {
      return shop.names() + " " + shop.prices().get(item).orElse(0);
    }
  }

  record Rename(String name) implements Command<Shop, Void> {
    @Override
    public Void apply(Shop shop, Context context) {
      shop.names().add(name);
      return null;
    }
  }

  record Office(Map<String, Queue<Integer>> byNumber, Map<String, Queue<Integer>> byName,
      List<Integer> urged, List<Integer> unused, Table<String, Queue<Integer>> stored) {}

  /** Adds a job that must come first, and says what is seen in other places. */
  record Urge(int job) implements Command<Office, String> {
    @Override
    public String apply(Office office, Context context) {
      office.byNumber().get("1").add(job);
      office.byNumber().put("2", new ArrayDeque<>());
      office.urged().clear();
      office.urged().add(job);
      Queue<Integer> stored = office.stored().get("stored").orElseThrow();
      stored.add(job);
      return office.byName().get("ann").remove() + " " + stored.remove() + " " + office.urged()
          + " " + office.unused();
    }
  }

  @BeforeEach
  void create() {
    nodes = new NewNodes(directory);
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  private NodeBuilder founder(StateMachine own, Callable<StateMachine> filled) {
    return nodes.builder("n1", own, "synod.members", nodes.seats("n1")).importState(filled);
  }

  private static StateMachine missing() throws IOException {
    throw new NoSuchFileException("old");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void emptyMembersCopyAnImportedTypedState(boolean onDisk) throws Exception {
    Function<Shop, StateMachine> machine = shop ->
        onDisk ? new RocksStateMachine<>(TYPES, shop) : new TypedStateMachine<>(TYPES, shop);
    Supplier<StateMachine> empty = () -> machine.apply(new Shop(List.of(), Table.empty()));
    Node first = nodes.start("n1", founder(empty.get(),
        () -> machine.apply(new Shop(List.of("old"), Table.of(Map.of("bolt", 7))))));
    StateClient.of(TYPES, first).submit(new Rename("new"));
    Node second = nodes.startEmpty("n2", empty.get());

    change(first, nodes.addition("n2"));

    assertThat(StateClient.of(TYPES, second).query(new Price("bolt"))).isEqualTo("[old, new] 7");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void importedDataKeepsItsSharingAndItsClasses(boolean onDisk) throws Exception {
    Function<Office, StateMachine> machine = office ->
        onDisk ? new RocksStateMachine<>(OFFICE, office) : new TypedStateMachine<>(OFFICE, office);
    Supplier<StateMachine> empty = () -> machine.apply(
        new Office(Map.of(), Map.of(), List.of(), List.of(), Table.empty()));
    Queue<Integer> jobs = new PriorityQueue<>(List.of(5, 7));
    Office old = new Office(Map.of("1", jobs), new HashMap<>(Map.of("ann", jobs)), List.of(),
        List.of(), Table.of(Map.of("stored", new PriorityQueue<>(jobs))));
    Node first = nodes.start("n1", founder(empty.get(), () -> machine.apply(old)));
    first.snapshot().toCompletableFuture().join();
    Node second = nodes.startEmpty("n2", empty.get());
    change(first, nodes.addition("n2"));

    for (Node node : List.of(first, second)) {
      assertThat(StateClient.of(OFFICE, node).submit(new Urge(2))).isEqualTo("2 2 [2] []");
    }
  }

  @Test
  void whatNoSnapshotTakesIsImportedAsACopy() throws Exception {
    List<String> names = new ArrayList<>(List.of("a", "b"));
    Node first = nodes.start("n1", founder(emptyShop(), () ->
        new TypedStateMachine<>(TYPES, new Shop(names.subList(0, 1), Table.empty()))));

    assertThat(StateClient.of(TYPES, first).query(new Price("bolt"))).isEqualTo("[a] 0");
  }

  @Test
  void aChangeAfterTheStateMachineHasGotTheDataIsNotImported() throws Exception {
    List<String> names = new ArrayList<>(List.of("a", "b"));
    StateMachine filled = new TypedStateMachine<>(TYPES, new Shop(names, Table.empty()));
    names.clear();

    Node first = nodes.start("n1", founder(emptyShop(), () -> filled));

    assertThat(StateClient.of(TYPES, first).query(new Price("bolt"))).isEqualTo("[a, b] 0");
  }

  private static StateMachine emptyShop() {
    return new TypedStateMachine<>(TYPES, new Shop(List.of(), Table.empty()));
  }

  @Test
  void theCallDoesNothingAtLaterStartsAndAtOtherNodes() throws Exception {
    Count.add(nodes.start("n1", founder(new Count(0), () -> new Count(1_000))), 3);
    nodes.get("n1").close();

    Node first = nodes.start("n1", founder(new Count(0), ImportTest::missing));
    Node second = nodes.start("n2", nodes.builder("n2", new Count(0), "synod.bootstrap", "false")
        .importState(ImportTest::missing));
    change(first, nodes.addition("n2"));

    assertThat(Count.at(second)).isEqualTo(1_003);
  }

  @Test
  void aFailedImportLeavesNothing() throws Exception {
    assertThatThrownBy(founder(new Count(0), ImportTest::missing)::start)
        .hasMessageContaining("nothing was imported").hasCauseInstanceOf(NoSuchFileException.class);

    assertThat(Count.at(nodes.start("n1", founder(new Count(0), () -> new Count(5))))).isEqualTo(5);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theNextStartRepeatsAnImportThatWasKilled(boolean mayBootstrap) throws Exception {
    Path writing =
        Files.createDirectories(nodes.data("n1").resolve("synod-unfinished/import/writing"));
    Files.writeString(writing.resolve("identity"), "half");

    assertThat(Count.at(nodes.start("n1", founder(new Count(0), () -> new Count(5))
        .set("synod.bootstrap", Boolean.toString(mayBootstrap))))).isEqualTo(5);
  }

  @Test
  void anImportThatRunsIsLeftAlone() throws Exception {
    Node first = nodes.start("n1", founder(new Count(0), () -> {
      assertThatThrownBy(founder(new Count(0), () -> new Count(6))::start)
          .hasMessageContaining("is in use");
      return new Count(5);
    }));

    assertThat(Count.at(first)).isEqualTo(5);
  }

  @Test
  void theRemainsOfARestoreAreNotReplacedByAnImport() throws Exception {
    Path restoring = Files.createDirectories(nodes.data("n1").resolve("synod-unfinished"));
    Files.writeString(restoring.resolve("identity"), "half");

    assertThatThrownBy(founder(new Count(0), () -> new Count(5))::start)
        .hasMessageContaining("is not complete");
  }

  @Test
  void theBlankStoreOfAnEarlierStartDoesNotBecomeAnEmptyCluster() throws Exception {
    nodes.startEmpty("n1", new Count(0)).close();

    assertThatThrownBy(founder(new Count(0), () -> new Count(5))::start)
        .hasMessageContaining("empty the directory");
  }

  @Test
  void aFounderAmongOthersImportsNothing() {
    NodeBuilder builder =
        founder(new Count(0), () -> new Count(5)).set("synod.members", nodes.seats("n1", "n2"));

    assertThatThrownBy(builder::start).hasMessageContaining("must name only n1");
  }

  @Test
  void aFounderThatHasLostItsDiskFoundsNoSecondCluster() throws Exception {
    Node first = nodes.start("n1", founder(new Count(0), () -> new Count(5)));
    nodes.startEmpty("n2", new Count(0));
    change(first, nodes.addition("n2"));
    nodes.loseDisk("n1");
    NodeBuilder again = founder(new Count(0), () -> new Count(5)).set(QuickFounding.KEY, "20s");

    assertThatThrownBy(again::start).hasMessageContaining("the cluster exists already");
    assertThat(nodes.data("n1")).doesNotExist();
  }
}
