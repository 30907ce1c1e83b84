package io.synod.typed.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.format.Feature;
import io.synod.api.log.AppliedCommand;
import io.synod.api.log.Position;
import io.synod.api.model.InstanceId;
import io.synod.api.replication.CommandRejectedException;
import io.synod.api.replication.LogicalState;
import io.synod.api.replication.Outcome;
import io.synod.api.replication.ReadOutcome;
import io.synod.api.replication.StateMachine;
import io.synod.api.storage.ContentHash;
import io.synod.api.storage.SnapshotContent;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Layout;
import io.synod.typed.Positioned;
import io.synod.typed.Query;
import io.synod.typed.Since;
import io.synod.typed.StateCopy;
import io.synod.typed.Table;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TablesTest {
  record Key(String text, int number, UUID id) {}

  record State(Table<Key, Long> rows, Table<String, Long> others) {}

  record Before(Map<Key, Long> rows, SortedMap<String, Long> others) {}

  record Put(Key key, long value) implements Command<State, Map<Key, Long>> {
    @Override
    public Map<Key, Long> apply(State state, Context context) {
      state.others.merge("puts", 1L, Long::sum);
      if (value == 0) {
        state.rows.delete(key);
      } else {
        state.rows.put(key, value);
      }
      if (value < 0) {
        throw new CommandRejectedException("negative");
      }
      return state.rows.scan(key, 3);
    }

    @Override
    public List<?> events(State state, Map<Key, Long> result) {
      return List.of(key);
    }
  }

  record Forgiving(Key key) implements Command<State, Long> {
    @Override
    public Long apply(State state, Context context) {
      try {
        return state.rows.getOrDefault(key, 0L);
      } catch (UncheckedIOException e) {
        throw new CommandRejectedException("unreadable");
      }
    }
  }

  record Rows(boolean writes) implements Query<State, Map<Key, Long>> {
    @Override
    public Map<Key, Long> answer(State state, Context context) {
      if (writes) {
        state.others.put("x", 1L);
      }
      return state.rows.scan(Integer.MAX_VALUE);
    }
  }

  enum Colour { RED, @Since(2) BLUE }

  record Paints(Table<Colour, Colour> mixed, @Since(2) Table<Colour, Colour> later) {}

  record Mix(int what, boolean rejected) implements Command<Paints, Void> {
    @Override
    public Void apply(Paints paints, Context context) {
      (what == 0 ? paints.later : paints.mixed)
          .put(what == 1 ? Colour.BLUE : Colour.RED, what == 2 ? Colour.BLUE : Colour.RED);
      if (rejected) {
        throw new CommandRejectedException("rejected");
      }
      return null;
    }
  }

  record Lenient(Key key) implements Query<State, Long> {
    @Override
    public Long answer(State state, Context context) {
      try {
        return state.rows.getOrDefault(key, 0L);
      } catch (UncheckedIOException e) {
        return 0L;
      }
    }
  }

  record Where() implements Positioned<State, String> {
    @Override
    public String apply(State state, Context context, Position position) {
      return position.toString();
    }
  }

  record Nested(List<Table<String, Long>> tables) {}

  record Floating(Table<Double, Long> table) {}

  private record At(InstanceId instance, long timeMillis, List<byte[]> events)
      implements StateMachine.Context {
    @Override
    public int index() {
      return 7;
    }

    @Override
    public void emit(byte[] event) {
      events.add(event);
    }
  }

  private static final Types<State> PARTS = Types.of(1, State.class).add(2, Key.class);
  private static final Types<State> TYPES =
      PARTS.addAll(3, List.of(Put.class, Rows.class, Forgiving.class, Lenient.class, Where.class));
  private static final State EMPTY = new State(Table.empty(), Table.empty());
  private static final Key KEY = new Key("k", 1, new UUID(1, 2));

  private final At context = new At(InstanceId.FIRST, 1, new ArrayList<>());
  private final RocksStateMachine<State> disk = new RocksStateMachine<>(TYPES, EMPTY);

  @TempDir
  private Path directory;

  @BeforeEach
  void open() throws IOException {
    disk.open(Files.createDirectory(directory.resolve("work")));
  }

  @AfterEach
  void close() {
    disk.close();
  }

  private TypedClient<State> client(StateMachine machine) {
    return new TypedClient<>(TYPES,
        command -> CompletableFuture.completedFuture(new Outcome.Applied(
            InstanceId.FIRST, machine.apply(context, ByteBuffer.wrap(command)))),
        (mode, index, query) -> CompletableFuture.completedFuture(new ReadOutcome.Answer(
            InstanceId.FIRST, machine.query(context, ByteBuffer.wrap(query)))));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTableBehavesLikeASortedMapWithoutTheRejectedCommands(boolean onDisk) {
    StateMachine machine = onDisk ? disk : new TypedStateMachine<>(TYPES, EMPTY);
    TreeMap<Key, Long> model = new TreeMap<>(
        Comparator.comparing(Key::text).thenComparing(Key::number).thenComparing(Key::id));
    Random random = new Random(1);
    char[] units = {0, 'a', 0xfd, 0xfe, 0xff, 0xd7ff, 0xffff};
    for (int i = 0; i < 3_000; i++) {
      Put put = new Put(new Key(new String(units, random.nextInt(6), random.nextInt(3)),
          random.nextInt(-1, 2) * 70_000, new UUID(random.nextInt(-1, 1), 5)),
          random.nextInt(-1, 3));
      if (put.value < 0) {
        assertThatThrownBy(() -> client(machine).submit(put)).hasMessage("negative");
        continue;
      }
      model.compute(put.key, (key, old) -> put.value == 0 ? null : put.value);
      assertThat(client(machine).submit(put).entrySet())
          .containsExactlyElementsOf(model.tailMap(put.key).entrySet().stream().limit(3).toList());
      if (random.nextInt(20) == 0) {
        machine.endOfBatch(context);
      }
    }
    assertThat(client(machine).query(new Rows(false))).containsExactlyEntriesOf(model);
  }

  @Test
  void mapsInTheHeapBecomeTablesAndKeepTheirLayout() throws IOException {
    Types<Before> earlier = Types.of(1, Before.class).add(2, Key.class);
    StateMachine inHeap = new TypedStateMachine<>(TYPES, EMPTY);
    copy(new TypedStateMachine<>(earlier, new Before(Map.of(KEY, 7L), new TreeMap<>())), inHeap);
    copy(inHeap, disk);
    assertThat(client(disk).query(new Rows(false))).isEqualTo(Map.of(KEY, 7L));
    assertThat(Layout.of(PARTS).conflicts(Layout.of(earlier))).isEmpty();
    assertThat(Layout.of(earlier).conflicts(Layout.parse("" + Layout.of(PARTS)))).isEmpty();
  }

  private static void copy(StateMachine from, StateMachine to) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    from.snapshot().writeTo(out);
    to.restore(new ByteArrayInputStream(out.toByteArray()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anInitialEntryThatASnapshotLacksDoesNotComeBack(boolean withFiles) throws IOException {
    var seeded =
        new RocksStateMachine<>(TYPES, new State(Table.of(Map.of(KEY, 7L)), Table.empty()));
    Path files = Files.createDirectory(directory.resolve("snapshot"));
    if (withFiles) {
      disk.snapshotFiles(files).finish();
    }
    seeded.open(files);
    try {
      assertThat(client(seeded).query(new Rows(false))).hasSize(withFiles ? 0 : 1);
      copy(withFiles ? disk : new TypedStateMachine<>(TYPES, EMPTY), seeded);
      assertThat(client(seeded).query(new Rows(false))).isEmpty();
    } finally {
      seeded.close();
    }
  }

  @Test
  void aTableOnDiskCannotBecomeAnEmptyMap() throws IOException {
    client(disk).submit(new Put(KEY, 1));
    Path target = Files.createDirectory(directory.resolve("snapshot"));
    disk.snapshotFiles(target).finish();
    var withMaps = new RocksStateMachine<>(
        Types.of(1, Before.class).add(2, Key.class), new Before(Map.of(), new TreeMap<>()));
    assertThatThrownBy(() -> withMaps.open(target)).hasMessageContaining("Before.rows is a table");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void noSnapshotHasATableKeyOrValueOfAVersionThatIsNotActive(int what) throws IOException {
    Types<Paints> types =
        Types.of(1, Paints.class).add(2, Colour.class).add(3, Mix.class).version(2);
    Paints empty = new Paints(Table.empty(), Table.empty());
    var onDisk = new RocksStateMachine<>(types, empty);
    onDisk.open(Files.createDirectory(directory.resolve("paints")));
    try {
      for (StateMachine machine : List.of(new TypedStateMachine<>(types, empty), onDisk)) {
        assertThatThrownBy(() -> machine.apply(
            context, ByteBuffer.wrap(types.encode(new Mix(what, true))))).hasMessage("rejected");
        machine.apply(context, ByteBuffer.wrap(types.encode(new Mix(3, false))));
        machine.snapshot();
        machine.apply(context, ByteBuffer.wrap(types.encode(new Mix(what, false))));
        assertThatThrownBy(machine::snapshot).hasMessageContaining("version 1 is active");
      }
    } finally {
      onDisk.close();
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theNativeLibraryLeavesNoFileThatAKilledProcessWouldKeep() throws IOException {
    assertThat(Files.readAllLines(Path.of("/proc/self/maps")))
        .filteredOn(line -> line.contains("librocksdbjni")).isNotEmpty()
        .allMatch(line -> line.endsWith("(deleted)"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void codeThatCatchesAnIoErrorStillStopsTheReplica(boolean inQuery) throws IOException {
    client(disk).submit(new Put(KEY, 1));
    Path target = Files.createDirectory(directory.resolve("snapshot"));
    disk.snapshotFiles(target).finish();
    disk.endOfBatch(context);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(target, "*.sst")) {
      Files.write(files.iterator().next(), new byte[16], StandardOpenOption.WRITE);
    }
    assertThatThrownBy(inQuery ? () -> client(disk).query(new Lenient(KEY))
        : () -> client(disk).submit(new Forgiving(KEY)))
        .isInstanceOf(UncheckedIOException.class).hasMessageContaining("checksum");
  }

  @Test
  void aStateIsNotComparedWithOneInWhichAMapHasBecomeATable(@TempDir Path other)
      throws IOException {
    RocksStateMachine<Before> before = new RocksStateMachine<>(
        Types.of(1, Before.class).add(2, Key.class), new Before(Map.of(), new TreeMap<>()));
    before.open(other);
    StateMachine.Context log = new StateMachine.Context() {
      @Override
      public InstanceId instance() {
        return InstanceId.NONE;
      }

      @Override
      public long timeMillis() {
        return 0;
      }

      @Override
      public int logFormat() {
        return Feature.COMPARABLE_BYTES.level();
      }
    };
    List<LogicalState> states =
        List.of(before.logicalState(log).orElseThrow(), disk.logicalState(log).orElseThrow());
    states.forEach(state -> state.content().release());
    before.close();
    assertThat(states).extracting(LogicalState::version).doesNotHaveDuplicates();
  }

  @Test
  void aViewKeepsItsMomentAndFailsOnceTheStateIsClosed() throws IOException {
    client(disk).submit(new Put(KEY, 1));
    SnapshotContent view = disk.logicalState(context).orElseThrow().content();
    String hash = ContentHash.of(view);
    client(disk).submit(new Put(new Key("other", 1, KEY.id), 2));
    disk.endOfBatch(context);
    assertThat(ContentHash.of(view)).isEqualTo(hash);
    disk.close();
    assertThatThrownBy(() -> ContentHash.of(view)).hasMessageContaining("is closed");
  }

  @Test
  void aConsumerDecodesTheCommandAndItsEvents() {
    Put put = new Put(KEY, 1);
    client(disk).submit(put);
    var applied = new AppliedCommand(Position.START, 1, TYPES.encode(put), context.events);
    assertThat(TYPES.command(applied)).contains(put);
    assertThat(TYPES.events(applied)).containsExactly(KEY);
  }

  @Test
  void aCommandCanKnowItsPosition() {
    assertThat(client(disk).submit(new Where())).isEqualTo("1:7:0@");
  }

  @Test
  void aWrongUseOfATableIsNamed() {
    assertThatThrownBy(() -> client(disk).query(new Rows(true)))
        .hasMessage("only a command may change the table others");
    assertThatThrownBy(() -> Layout.of(Types.of(1, Nested.class)))
        .hasMessageContaining("only a field of the state itself");
    assertThatThrownBy(() -> Layout.of(Types.of(1, Floating.class)))
        .hasMessageContaining("Double cannot be the key");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCopyHasTheTablesWithoutLaterCommands(boolean onDisk) throws IOException {
    StateMachine machine = onDisk ? disk : new TypedStateMachine<>(TYPES, EMPTY);
    client(machine).submit(new Put(KEY, 5));
    List<Object> seen = new ArrayList<>();
    try (InputStream state = machine.openState(context).orElseThrow()) {
      client(machine).submit(new Put(KEY, 6));
      machine.endOfBatch(context);
      StateCopy.of(TYPES).table(State::rows, (key, value) -> seen.add(Map.entry(key, value)))
          .table(State::others, (key, value) -> seen.add(key + value)).readFrom(state);
    }
    assertThat(seen).containsExactly(Map.entry(KEY, 5L), "puts1");
  }
}
