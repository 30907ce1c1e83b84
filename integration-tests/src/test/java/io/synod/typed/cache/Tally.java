package io.synod.typed.cache;

import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.blocks.Counters;

/** Counters that clients cache. */
record Tally(Counters counters, Leases leases) implements Counters.In, Leases.In {
  static final Types<Tally> TYPES =
      Types.of(1, Tally.class).addAll(100, Counters.TYPES).addAll(200, Leases.TYPES);

  static TypedStateMachine<Tally> machine(Leases.Terms terms) {
    return new TypedStateMachine<>(TYPES, new Tally(new Counters(), new Leases(terms)));
  }
}
