package io.synod.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.model.NodeId;
import io.synod.testkit.fuzz.Fuzz;
import io.synod.typed.codec.SnapshotReader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A snapshot restores what it has saved, or is refused with the reason. */
class SnapshotTest {
  record State(
      Map<String, Collection<String>> groups, List<Map<String, String>> maps, List<Object> things) {
  }

  record Box(List<String> items) {}

  record Bytes(byte[] bytes) {}

  record Small(List<String> items) {
    Small {
      if (items.size() > 1) {
        throw new IllegalArgumentException("too many items");
      }
    }
  }

  record Counting(int made) {
    Counting {
      made++;
    }
  }

  record Copying(List<String> items) {
    Copying {
      items = new ArrayList<>(items);
    }
  }

  record Parent(List<Parent> children) {}

  record Keys(Map<Box, String> byBox) {}

  record Text(String text) {}

  /** Hands out the state itself, so that a test can change it as a command would. */
  record Reveal() implements Query<State, Void> {
    private static final ThreadLocal<State> SEEN = new ThreadLocal<>();

    @Override
    public Void answer(State state, Context context) {
      SEEN.set(state);
      return null;
    }
  }

  private static final Types<State> TYPES = Types.of(1, State.class).addAll(2, List.of(
      Box.class, Bytes.class, Small.class, Counting.class, Copying.class, Parent.class, Keys.class,
      Text.class, Reveal.class));

  private static State state(Replica<State> replica) {
    replica.client().query(new Reveal());
    return Reveal.SEEN.get();
  }

  private static Replica<State> replica(Consumer<State> change) {
    Replica<State> replica = new Replica<>(TYPES, new State(Map.of(), List.of(), List.of()));
    change.accept(state(replica));
    return replica;
  }

  private static Replica<State> restarted(Replica<State> replica) throws IOException {
    Replica<State> other = replica(state -> {});
    other.restore(replica.snapshot());
    return other;
  }

  private static State restored(Consumer<State> change) throws IOException {
    return state(restarted(replica(change)));
  }

  private static void assertRefused(Consumer<State> change, String... reason) {
    assertThatThrownBy(replica(change)::snapshot).hasMessageContainingAll(reason);
  }

  @Test
  void aCollectionKeepsItsBehaviour() throws IOException {
    List<Supplier<Collection<String>>> kinds = List.of(TreeSet::new, LinkedHashSet::new,
        HashSet::new, PriorityQueue::new, ArrayDeque::new, ArrayList::new,
        ConcurrentHashMap::newKeySet, () -> Collections.synchronizedSet(new TreeSet<>()));
    for (Supplier<Collection<String>> kind : kinds) {
      Collection<String> kept = kind.get();
      kept.addAll(List.of("z", "m"));
      Collection<String> restored =
          restored(state -> state.groups.put("desk", kept)).groups.get("desk");

      kept.addAll(List.of("a", "z"));
      restored.addAll(List.of("a", "z"));

      assertThat(restored).as("%s", kept.getClass()).containsExactlyElementsOf(kept);
    }
  }

  @Test
  void aMapKeepsItsOrder() throws IOException {
    for (Map<String, String> kept : List.<Map<String, String>>of(
        new TreeMap<>(), new LinkedHashMap<>(), new LinkedHashMap<>(16, 0.75f, true))) {
      List.of("z", "m", "x").forEach(key -> kept.put(key, ""));
      List<String> before = List.copyOf(kept.keySet());
      Map<String, String> restored = restored(state -> state.maps.add(kept)).maps.get(0);
      assertThat(kept.keySet()).as("after the snapshot").containsExactlyElementsOf(before);

      for (Map<String, String> map : List.of(kept, restored)) {
        map.put("a", map.get("z"));
      }

      assertThat(restored.keySet()).containsExactlyElementsOf(kept.keySet());
    }
  }

  @Test
  void aCollectionThatCanChangeDuringAnIterationStillCan() throws IOException {
    Collection<String> restored = restored(state -> {
      state.groups.put("desk", new CopyOnWriteArrayList<>(List.of("a", "b", "c")));
      state.groups.put("sorted", new TreeSet<>());
    }).groups.get("desk");

    restored.forEach(restored::remove);

    assertThat(restored).isEmpty();
  }

  @Test
  void whatWasSharedIsShared() throws IOException {
    State restored = restored(state -> {
      List<String> items = new ArrayList<>();
      Bytes bytes = new Bytes(new byte[1]);
      state.groups.put("by id", items);
      state.groups.put("view", Collections.unmodifiableList(items));
      state.groups.put("equal", new ArrayList<>());
      state.things.addAll(List.of(new Box(items), bytes, bytes));
    });

    restored.groups.get("by id").add("nut");
    ((Bytes) restored.things.get(1)).bytes[0] = 7;

    assertThat(restored.groups.get("view")).containsExactly("nut");
    assertThat(restored.things.get(0)).isEqualTo(new Box(List.of("nut")));
    assertThat(restored.groups.get("equal")).isEmpty();
    assertThat(((Bytes) restored.things.get(2)).bytes).containsExactly(7);
  }

  @Test
  void halfOfASurrogatePairIsKept() throws IOException {
    Text cut = new Text("a\uD83D\uDE00".substring(0, 2));

    assertThat(restored(state -> state.things.add(cut)).things).containsExactly(cut);
  }

  @Test
  void whatCannotBeSavedIsRefusedWithItsField() {
    assertRefused(state -> state.groups.put("a", new TreeSet<>(Comparator.reverseOrder())),
        "State.groups", "comparator");
    assertRefused(state -> state.groups.put("a", state.groups.keySet()),
        "State.groups", "KeySet", "copy it");
    assertRefused(state -> state.groups.put("a", new ConcurrentHashMap<String, Long>().keySet()),
        "State.groups", "KeySet", "copy it");
    assertRefused(state -> {
      Parent parent = new Parent(new ArrayList<>());
      parent.children.add(parent);
      state.things.add(parent);
    }, "Parent.children", "contains itself");
    assertRefused(state -> {
      Box key = new Box(new ArrayList<>());
      state.things.add(new Keys(new LinkedHashMap<>(Map.of(key, ""))));
      key.items.add("late");
    }, "Keys.byBox", "changed after it was added");
  }

  @Test
  void whatCannotBeRestoredIsRefused() {
    assertRefused(state -> {
      Small small = new Small(new ArrayList<>());
      small.items.addAll(List.of("a", "b"));
      state.things.add(small);
    }, "could not be restored", "the constructor of Small", "too many items");
    assertRefused(state -> state.things.add(new Counting(0)), "changes Counting.made");
    assertRefused(state -> {
      Copying copying = new Copying(List.of());
      state.things.add(copying);
      state.groups.put("a", copying.items);
    }, "copies Copying.items");
  }

  @Test
  void besideAnEarlierReleaseOfSynodOnlyItsFormatIsWritten() throws IOException {
    Replica<State> replica = replica(state -> state.groups.put("a", new ArrayList<>()));
    replica.machine().note(new SharedLog.View(NodeId.of("n1"), true, List.of(), 2));
    assertThat(SnapshotReader.formatOf(replica.snapshot())).isEqualTo(1);

    state(replica).groups.put("b", new TreeSet<>());

    assertThatThrownBy(replica::snapshot)
        .hasMessageContainingAll("State.groups has a SortedSet", "needs level 3");
  }

  @Test
  void aDamagedSnapshotIsReadOrRefused() throws Exception {
    SharedLog log = new SharedLog("n1");
    Replica<State> replica = log.start("n1", replica(state -> {
      state.groups.put("a", new TreeSet<>(List.of("x")));
      state.groups.put("b", state.groups.get("a"));
      state.things.add(new Bytes(new byte[2]));
    }));
    log.settle();

    new Fuzz(1, List.of(replica.snapshot())).check(2_000, bytes -> {
      try {
        replica.restore(bytes);
      } catch (IOException e) {
        assertThat(e).hasMessageStartingWith(
            SnapshotReader.formatOf(bytes) > 4 ? "the typed" : "cannot read");
      }
    });
  }

  @Test
  void equalStatesHaveEqualLogicalContent() throws IOException {
    Replica<State> one = replica(state -> {
      state.groups.put("a", new LinkedHashSet<>(List.of("x", "y")));
      state.groups.put("b", List.of("1", "2"));
      state.maps.add(new HashMap<>(Map.of("k", "v", "l", "w")));
    });
    Replica<State> other = replica(state -> {
      state.groups.put("b", new ArrayList<>(List.of("1", "2")));
      state.groups.put("a", new LinkedHashSet<>(List.of("y", "x")));
      state.maps.add(new TreeMap<>(Map.of("k", "v", "l", "w")));
    });

    assertThat(other.logicalContent()).isEqualTo(one.logicalContent())
        .isEqualTo(restarted(one).logicalContent());
  }

  @Test
  void everyDifferenceShowsInTheLogicalContent() throws IOException {
    List<Consumer<State>> states = List.of(state -> {},
        state -> state.groups.put("a", List.of("1", "2")),
        state -> state.groups.put("a", List.of("2", "1")),
        state -> state.groups.put("a", List.of("12")),
        state -> state.maps.add(Map.of("a", "b")),
        state -> state.maps.add(Map.of("b", "a")),
        state -> state.things.add(new Text("?")),
        state -> state.things.add(new Text("\uD83D")));
    List<byte[]> contents = new ArrayList<>();
    for (Consumer<State> change : states) {
      contents.add(replica(change).logicalContent());
    }

    assertThat(contents).doesNotHaveDuplicates();
  }

  @Test
  void onlyReleasesWithOneVersionAreCompared() {
    State empty = new State(Map.of(), List.of(), List.of());

    assertThat(List.of(TYPES, TYPES.version(2)).stream().map(types ->
        new TypedStateMachine<>(types, empty).logicalState(null).orElseThrow().version()))
        .containsExactly("1 (typed 1)", "2 (typed 1)");
  }
}
