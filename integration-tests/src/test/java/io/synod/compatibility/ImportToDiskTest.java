package io.synod.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.synod.api.node.Node;
import io.synod.api.replication.CommandRejectedException;
import io.synod.compatibility.Warehouse.Item;
import io.synod.typed.Command;
import io.synod.typed.Context;
import io.synod.typed.Query;
import io.synod.typed.Table;
import io.synod.typed.TypedClient;
import io.synod.typed.Types;
import io.synod.typed.blocks.Counters;
import io.synod.typed.blocks.Locks;
import io.synod.typed.blocks.ReplicatedMap;
import io.synod.typed.blocks.WorkQueue;
import io.synod.typed.rocksdb.RocksStateMachine;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A state that the newest release kept in the heap moves to disk, with snapshot and log. */
@Tag("slow")
class ImportToDiskTest {
  /** {@link Warehouse.State} with a table in place of its map. */
  record State(
      Table<String, Item> items, Counters counters, Locks locks, ReplicatedMap<String> map,
      WorkQueue<String> queue)
      implements Counters.In, Locks.In, ReplicatedMap.In<String>, WorkQueue.In<String> {}

  record Store(String key, Item item) implements Command<State, Integer> {
    @Override public Integer apply(State state, Context context) {
      if (state.items.get(key).isPresent()) {
        throw new CommandRejectedException(key + " exists");
      }
      state.items.put(key, item);
      return state.items.scan(Integer.MAX_VALUE).size();
    }
  }

  record Items() implements Query<State, SortedMap<String, Item>> {
    @Override public SortedMap<String, Item> answer(State state, Context context) {
      return new TreeMap<>(state.items.scan(Integer.MAX_VALUE));
    }
  }

  record Version() implements Query<State, Integer> {
    @Override public Integer answer(State state, Context context) {
      return context.version();
    }
  }

  record Tasks() implements Query<State, List<String>> {
    @Override public List<String> answer(State state, Context context) {
      return state.queue.entries().values().stream().map(WorkQueue.Entry::task).toList();
    }
  }

  record Discard(String key) implements Command<State, Boolean> {
    @Override public Boolean apply(State state, Context context) {
      boolean existed = state.items.get(key).isPresent();
      state.items.delete(key);
      return existed;
    }
  }

  private static final Types<State> TYPES = Types.of(1, State.class)
      .add(2, Warehouse.Colour.class).add(3, Warehouse.Place.class).add(4, Item.class)
      .add(5, Store.class).add(6, Items.class).add(7, Version.class).add(9, Tasks.class)
      .addAll(100, Counters.TYPES).addAll(200, Locks.TYPES)
      .addAll(300, ReplicatedMap.TYPES).addAll(400, WorkQueue.TYPES)
      .version(2).add(8, Discard.class);

  @TempDir
  private Path directory;

  @Test
  void aMapBecomesATable() throws Exception {
    DataSet data = Release.newest().dataSet("typed");
    Path unpacked = data.unpack(directory.resolve("typed"));
    Map<String, String> expected = new TreeMap<>();
    data.expected().required("values").forEachEntry((name, text) -> {
      if (name.startsWith("item ")) {
        expected.put(name, text.asText());
      }
    });
    for (int start = 0; start < 2; start++) {
      try (Site site = new Site(unpacked)) {
        site.configure("n1", "warehouse", Site.members("n1"));
        Node node = site.start("n1", new RocksStateMachine<>(TYPES, new State(
            Table.empty(), new Counters(), new Locks(), new ReplicatedMap<>(), new WorkQueue<>())));
        var client = new TypedClient<>(TYPES, node::submit, node::read);
        Map<String, String> found = new TreeMap<>();
        client.query(new Items()).forEach((key, item) -> found.put("item " + key, item.describe()));
        assertThat(found).isNotEmpty().isEqualTo(expected);
        assertThat(client.submit(new Counters.Add("total", 1))).isEqualTo(301 + start);
        Site.result(node.snapshot());
      }
    }
  }

  @Test
  void theServerKeepsValuesDeadlinesAndLeases() throws Exception {
    DataSet data = Release.newest().dataSet("file");
    try (Site site = new Site(data.unpack(directory.resolve("file")))) {
      StoredKeys.startAndCheck(site.set("synod.kv.state", "disk"), data.expected());
    }
  }
}
