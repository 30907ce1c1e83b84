package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.replication.StateMachine;
import io.synod.api.storage.ContentHash;
import io.synod.typed.codec.Internals;
import java.io.IOException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class InitialStateTest {
  record Mapped(Map<String, Long> rows, long fee) {}

  record Later(Map<String, Long> rows, long fee, @Since(2) List<String> notes) {}

  record Tabled(Table<String, Long> rows, long fee) {}

  record Scan() implements Command<Object, Map<String, Long>> {
    @Override
    public Map<String, Long> apply(Object state, Context context) {
      return ((Tabled) state).rows.scan(10);
    }
  }

  private static final Map<String, Long> ROWS = new TreeMap<>(Map.of("a", 1L, "b", 2L));

  private final byte[] origin = mapped(ROWS, 1).describeOrigin().orElseThrow();

  private static StateMachine mapped(Map<String, Long> rows, long fee) {
    return new TypedStateMachine<>(
        Types.of(1, Mapped.class).add(2, Scan.class), new Mapped(rows, fee));
  }

  private static Replica<Tabled> tabled(Table<String, Long> rows) {
    return new Replica<>(Types.of(1, Tabled.class).add(2, Scan.class), new Tabled(rows, 1));
  }

  private static StateMachine later(long fee) {
    return new TypedStateMachine<>(
        Types.of(1, Later.class).add(2, Scan.class).version(2), new Later(ROWS, fee, List.of()));
  }

  record Teams(List<Set<String>> all, Map<String, Long> rows) {}

  private static TypedStateMachine<Teams> teams(Set<String> team, Map<String, Long> rows) {
    return new TypedStateMachine<>(Types.of(1, Teams.class), new Teams(List.of(team), rows));
  }

  @Test
  void anOrderThatEachJvmDrawsIsSortedAndAnyOtherIsKept() {
    String[] names = {"ab", "cd", "ef", "gh", "ij", "kl", "mn", "op"};
    Teams state =
        teams(Set.of(names), new LinkedHashMap<>(new TreeMap<>(ROWS).descendingMap())).state();
    assertThat(state.all.get(0)).containsExactly(names);
    assertThat(state.rows.keySet()).containsExactly("b", "a");
  }

  @Test
  void aReplicaTakesTheOrderOfItsCluster() {
    TypedStateMachine<Teams> first = teams(new LinkedHashSet<>(List.of("y", "x")),
        new LinkedHashMap<>(new TreeMap<>(ROWS).descendingMap()));
    TypedStateMachine<Teams> other = teams(Set.of("x", "y"), ROWS);
    other.acceptOrigin(first.describeOrigin().orElseThrow());
    assertThat(other.state()).hasToString("Teams[all=[[y, x]], rows={b=2, a=1}]");
  }

  @Test
  void anotherComparatorIsAnotherState() {
    byte[] reversed =
        teams(new TreeSet<>(Comparator.reverseOrder()), ROWS).describeOrigin().orElseThrow();
    assertThatThrownBy(() -> teams(new TreeSet<>(), ROWS).acceptOrigin(reversed))
        .hasMessageContaining("Teams.all");
  }

  @Test
  void aNullFieldIsAValueOfItsOwn() throws IOException {
    Types<Mapped> types = Types.of(1, Mapped.class).add(2, Scan.class);
    Replica<Mapped> replica = new Replica<>(types, new Mapped(null, 1));
    byte[] withNull = replica.machine().describeOrigin().orElseThrow();
    mapped(null, 1).acceptOrigin(withNull);
    replica.restore(replica.snapshot());
    assertThat(replica.machine().state().rows).isNull();
    assertThatThrownBy(() -> mapped(Map.of(), 1).acceptOrigin(withNull))
        .hasMessageContaining("Mapped.rows");
    assertThatThrownBy(() -> tabled(null)).hasMessageContaining("Tabled.rows is null");
  }

  sealed interface Pet {}

  record Cat() implements Pet {}

  record Dog() implements Pet {}

  record Home(List<Pet> pets) {}

  @Test
  void aSealedSubtypeWithoutANumberIsNamed() {
    assertThat(Internals.withoutNumbers(Types.of(1, Home.class).add(2, Cat.class)))
        .singleElement().asString().contains("Home.pets", Dog.class.getName());
  }

  @Test
  void theFieldThatDiffersIsNamed() {
    assertThatThrownBy(() -> mapped(Map.of(), 1).acceptOrigin(origin))
        .hasMessageContaining("Mapped.rows");
    assertThatThrownBy(() -> later(2).acceptOrigin(origin)).hasMessageContaining("Later.fee");
    assertThatThrownBy(() -> tabled(Table.of(Map.of("a", 1L))).machine().acceptOrigin(origin))
        .hasMessageContaining("Tabled.rows");
  }

  @Test
  void anotherOrderALaterVersionAndATableAreNoDifference() {
    StateMachine reversed = mapped(new LinkedHashMap<>(new TreeMap<>(ROWS).descendingMap()), 1);
    for (StateMachine same : List.of(reversed, later(1), tabled(Table.of(ROWS)).machine())) {
      assertThatCode(() -> same.acceptOrigin(origin)).doesNotThrowAnyException();
    }
  }

  @Test
  void anEmptyTableTakesTheEntriesOfTheCluster() {
    Replica<Tabled> moved = tabled(Table.empty());
    moved.machine().acceptOrigin(origin);
    assertThat(moved.client().submit(new Scan())).isEqualTo(ROWS);
  }

  @Test
  void anEmptyTableIsRefusedIfTheEntriesComeTooLateOrAreTooLarge() {
    Replica<Tabled> used = tabled(Table.empty());
    used.client().submit(new Scan());
    assertThatThrownBy(() -> used.machine().acceptOrigin(origin)).hasMessageContaining("Table.of");
    Map<String, Long> rows = Map.of("x".repeat(100_000), 1L);
    byte[] large = mapped(rows, 1).describeOrigin().orElseThrow();
    assertThatThrownBy(() -> tabled(Table.empty()).machine().acceptOrigin(large))
        .hasMessageContaining("Table.of");
    tabled(Table.of(rows)).machine().acceptOrigin(large);
  }

  /** Logs contain these hashes, so another encoding would stop every replica that reads them. */
  @Test
  void theHashesOfFormatOneNeverChange() {
    HexFormat hex = HexFormat.of();
    Function<String, String> hash =
        canonical -> "20" + hex.formatHex(ContentHash.newDigest().digest(hex.parseHex(canonical)));
    assertThat(hex.formatHex(origin)).startsWith("01").endsWith(
        hash.apply("020001610200016204") + "0702016102016204" + hash.apply("02") + "00");
  }
}
