package io.synod.typed.blocks;

import io.synod.api.replication.CommandRejectedException;
import io.synod.typed.Context;
import io.synod.typed.Corrected;
import io.synod.typed.Keyed;
import io.synod.typed.Query;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counters with names. Each starts at 0. */
public record Counters(SortedMap<String, Long> values) {
  /** For {@link io.synod.typed.Types#addAll}. */
  public static final List<Class<?>> TYPES = List.of(Counters.class, Add.class, Value.class);

  /** Without counters. */
  public Counters() {
    this(new TreeMap<>());
  }

  /** A state that has counters. */
  public interface In {
    /** The counters. */
    Counters counters();
  }

  /**
   * Adds to a counter and returns its new value. Rejected if that does not fit into a
   * {@code long}. A counter that becomes 0 needs no memory.
   */
  public record Add(String name, long number) implements Corrected<In, Long>, Keyed {
    @Override
    public List<String> keys() {
      return List.of("counters/" + name);
    }

    @Override
    public Long apply(In state, Context context) {
      long value = state.counters().values.getOrDefault(name, 0L);
      try {
        return set(state, Math.addExact(value, number));
      } catch (ArithmeticException e) {
        throw new CommandRejectedException(
            "the counter is " + value + ", and would overflow if " + number + " were added");
      }
    }

    @Override
    public Long applyAsBefore(In state, Context context) {
      return set(state, state.counters().values.getOrDefault(name, 0L) + number);
    }

    private long set(In state, long sum) {
      SortedMap<String, Long> values = state.counters().values;
      if (sum == 0) {
        values.remove(name);
      } else {
        values.put(name, sum);
      }
      return sum;
    }
  }

  /** The value of a counter. */
  public record Value(String name) implements Query<In, Long>, Keyed {
    @Override
    public List<String> keys() {
      return List.of("counters/" + name);
    }

    @Override
    public Long answer(In state, Context context) {
      return state.counters().values.getOrDefault(name, 0L);
    }
  }
}
