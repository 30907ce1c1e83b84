package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.synod.api.replication.CommandRejectedException;
import io.synod.typed.Command;
import io.synod.typed.CommandFailedException;
import io.synod.typed.Context;
import io.synod.typed.Query;
import io.synod.typed.Since;
import io.synod.typed.TypedClient;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.blocks.Counters;
import io.synod.typed.blocks.Locks;
import io.synod.typed.blocks.ReplicatedMap;
import io.synod.typed.blocks.WorkQueue;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * A typed state machine with every kind of field, all building blocks and two versions. Releases
 * have stored these types: change them only as an application may, in a new version.
 */
final class Warehouse {
  private static final long SIXTY_YEARS = Duration.ofDays(60 * 365).toMillis();

  enum Colour { RED, GREEN, @Since(2) BLUE }

  record Place(String hall, int shelf) {}

  record Item(
      boolean flag, byte tiny, short small, char letter, int count, long big, float ratio,
      double weight, Integer boxed, String name, byte[] code, BigDecimal price, Instant made,
      Duration keeps, UUID id, Colour colour, Place place, Optional<String> remark,
      List<Place> route, Set<String> tags, SortedSet<Long> sizes, Map<String, Integer> parts,
      SortedMap<String, List<Long>> history, Deque<String> next, @Since(2) String note) {
    String describe() {
      return String.valueOf(List.of(flag, tiny, small, (int) letter, count, big, ratio, weight,
          boxed, HexFormat.of().formatHex(name.getBytes(StandardCharsets.UTF_8)),
          HexFormat.of().formatHex(code), price, made, keeps, id, colour, place, remark, route,
          new TreeSet<>(tags), sizes, new TreeMap<>(parts), history, next, note));
    }
  }

  record State(
      SortedMap<String, Item> items, Counters counters, Locks locks, ReplicatedMap<String> map,
      WorkQueue<String> queue)
      implements Counters.In, Locks.In, ReplicatedMap.In<String>, WorkQueue.In<String> {}

  record Store(String key, Item item) implements Command<State, Integer> {
    @Override public Integer apply(State state, Context context) {
      if (state.items().containsKey(key)) {
        throw new CommandRejectedException(key + " exists");
      }
      state.items().put(key, item);
      return state.items().size();
    }
  }

  record Items() implements Query<State, SortedMap<String, Item>> {
    @Override public SortedMap<String, Item> answer(State state, Context context) {
      return state.items();
    }
  }

  record Tasks() implements Query<State, List<String>> {
    @Override public List<String> answer(State state, Context context) {
      return state.queue().entries().values().stream().map(WorkQueue.Entry::task).toList();
    }
  }

  record Version() implements Query<State, Integer> {
    @Override public Integer answer(State state, Context context) {
      return context.version();
    }
  }

  record Discard(String key) implements Command<State, Boolean> {
    @Override public Boolean apply(State state, Context context) {
      return state.items().remove(key) != null;
    }
  }

  static final Types<State> TYPES = Types.of(1, State.class)
      .add(2, Colour.class).add(3, Place.class).add(4, Item.class).add(5, Store.class)
      .add(6, Items.class).add(7, Version.class).add(9, Tasks.class)
      .addAll(100, Counters.TYPES).addAll(200, Locks.TYPES)
      .addAll(300, ReplicatedMap.TYPES).addAll(400, WorkQueue.TYPES)
      .version(2).add(8, Discard.class);

  private Warehouse() {}

  static TypedStateMachine<State> machine() {
    return machine(TYPES);
  }

  static TypedStateMachine<State> machine(Types<State> types) {
    return new TypedStateMachine<>(types, new State(
        new TreeMap<>(), new Counters(), new Locks(), new ReplicatedMap<>(), new WorkQueue<>()));
  }

  static Item item(int n, Colour colour, String note) {
    return new Item(n % 2 == 1, (byte) -n, (short) (-300 * n), 'ä', Integer.MIN_VALUE + n,
        Long.MAX_VALUE - n, 0.25f * n, -1.5 * n, 70_000 * n, "größe 数 😀",
        new byte[] {0, -1, (byte) n},
        new BigDecimal("12345678901234567890.1200").scaleByPowerOfTen(-n),
        Instant.ofEpochSecond(1_700_000_000L + n, 123_456_789), Duration.ofSeconds(-90, n),
        new UUID(n, -n), colour, new Place("east", n),
        n == 1 ? Optional.empty() : Optional.of("fragile"),
        List.of(new Place("a", 1), new Place("", -1)), Set.of("x", "y"),
        new TreeSet<>(List.of(-1L, 1L << 40)), Map.of("bolt", n, "nut", 0),
        new TreeMap<>(Map.of("in", List.of(1L, 2L), "out", List.<Long>of())),
        new ArrayDeque<>(List.of("p", "q")), note);
  }

  static void fill(TypedClient<State> client, String name, int n) {
    client.submit(new Store(name, item(n, Colour.RED, "")));
    client.submit(new Store(name + "-spare", item(n + 10, Colour.GREEN, "")));
    // It is in the log, and must have no effect there either.
    assertThatThrownBy(() -> client.submit(new Store(name, item(99, Colour.GREEN, ""))))
        .isInstanceOf(CommandFailedException.class);
    client.submit(new Counters.Add("total", 100L * n));
    client.submit(new ReplicatedMap.Put<>(name, "put"));
    client.submit(new ReplicatedMap.Replace<>(name, Optional.of("put"), "replaced " + n));
    client.submit(new ReplicatedMap.Put<>("removed", "soon"));
    client.submit(new ReplicatedMap.Remove<String>("removed"));
    client.submit(new Locks.Acquire(name, "owner " + n, SIXTY_YEARS));
    long token =
        client.submit(new Locks.Acquire("released", "nobody", SIXTY_YEARS)).get().token();
    client.submit(new Locks.Release("released", token));
    client.submit(new WorkQueue.Add<>(name + " task"));
    client.submit(new WorkQueue.Add<>(name + " other task"));
    var taken = client.submit(new WorkQueue.Take<String>(SIXTY_YEARS)).get();
    client.submit(new WorkQueue.Done<String>(taken.id(), taken.ticket()));
  }

  /** The whole state as text. */
  static Map<String, String> describe(TypedClient<State> client) {
    Map<String, String> values = new TreeMap<>();
    BiConsumer<String, Object> value = (name, found) -> values.put(name, found.toString());
    value.accept("version", client.query(new Version()));
    client.query(new Items())
        .forEach((key, item) -> value.accept("item " + key, item.describe()));
    value.accept("counter total", client.query(new Counters.Value("total")));
    for (String key : client.query(new ReplicatedMap.Keys<String>("", 100))) {
      value.accept("map " + key, client.query(new ReplicatedMap.Get<String>(key)).get());
    }
    for (String name : List.of("first", "second", "released")) {
      value.accept("lock " + name, client.query(new Locks.Holder(name))
          .map(lock -> lock.owner() + ", token " + lock.token() + ", until " + lock.untilMillis())
          .orElse("free"));
    }
    value.accept("queue size", client.query(new WorkQueue.Size<String>()));
    value.accept("queue tasks", client.query(new Tasks()));
    return values;
  }
}
