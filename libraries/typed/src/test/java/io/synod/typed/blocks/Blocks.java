package io.synod.typed.blocks;

import io.synod.typed.Replica;
import io.synod.typed.TypedClient;
import io.synod.typed.Types;

/** A state with one block of each kind, on one replica whose log time advances 1 s a command. */
record Blocks(Counters counters, Locks locks, ReplicatedMap<String> map, WorkQueue<String> queue)
    implements Counters.In, Locks.In, ReplicatedMap.In<String>, WorkQueue.In<String> {
  static final Types<Blocks> TYPES = Types.of(1, Blocks.class)
      .addAll(100, Counters.TYPES).addAll(200, Locks.TYPES)
      .addAll(300, ReplicatedMap.TYPES).addAll(400, WorkQueue.TYPES);

  static TypedClient<Blocks> client() {
    return new Replica<>(TYPES, empty()).client();
  }

  static Blocks empty() {
    return new Blocks(new Counters(), new Locks(), new ReplicatedMap<>(), new WorkQueue<>());
  }
}
