package io.synod.typed.cache;

import io.synod.typed.Context;
import io.synod.typed.Query;
import io.synod.typed.TypedStateMachine;
import io.synod.typed.Types;
import io.synod.typed.blocks.Counters;
import java.util.List;

/** Counters that clients cache. */
record Tally(Counters counters, Leases leases) implements Counters.In, Leases.In {
  static final Types<Tally> TYPES =
      Types.of(1, Tally.class).addAll(100, Counters.TYPES).addAll(200, Leases.TYPES)
          .add(2, FromContext.class).add(3, Values.class);

  record FromContext(int part) implements Query<Tally, String> {
    @Override
    public String answer(Tally tally, Context context) {
      return switch (part) {
        case 0 -> "" + context.timeMillis();
        case 1 -> "" + context.number();
        case 2 -> "" + context.version();
        case 3 -> context.toString();
        default -> "nothing";
      };
    }
  }

  record Values(List<String> names) implements Query<Tally, List<Long>> {
    @Override
    public List<Long> answer(Tally tally, Context context) {
      return names.stream().map(name -> new Counters.Value(name).answer(tally, context)).toList();
    }
  }

  static TypedStateMachine<Tally> machine(Leases.Terms terms) {
    return new TypedStateMachine<>(TYPES, new Tally(new Counters(), new Leases(terms)));
  }
}
