package io.synod.typed.generated;

import io.synod.typed.Table;
import io.synod.typed.generated.Application.Added;
import io.synod.typed.generated.Application.AsCollection;
import io.synod.typed.generated.Application.AsDeque;
import io.synod.typed.generated.Application.AsList;
import io.synod.typed.generated.Application.AsMap;
import io.synod.typed.generated.Application.AsOptional;
import io.synod.typed.generated.Application.AsQueue;
import io.synod.typed.generated.Application.AsSet;
import io.synod.typed.generated.Application.AsSortedMap;
import io.synod.typed.generated.Application.AsSortedSet;
import io.synod.typed.generated.Application.Box;
import io.synod.typed.generated.Application.Circle;
import io.synod.typed.generated.Application.Colour;
import io.synod.typed.generated.Application.Grown;
import io.synod.typed.generated.Application.Label;
import io.synod.typed.generated.Application.Point;
import io.synod.typed.generated.Application.Shape;
import io.synod.typed.generated.Application.State;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Draws nested values from a seed, the same ones in every JVM. A state stays far below 131,072
 * values, above which the bytes of its snapshot depend on identity hashes.
 */
final class Generator {
  private static final int DEPTH = 3;
  /** States are compared by hashes from 64 elements on, and captured by reference from 256 on. */
  private static final List<Integer> LARGE = List.of(12, 33, 63, 64, 70, 255, 256, 300);

  private final Random random;
  private final List<Trait> traits;
  private final Scalars scalars;
  private final Containers containers;
  private final List<Object> earlierLeaves = new ArrayList<>();
  private final List<Object> earlierContainers = new ArrayList<>();

  Generator(long seed, List<Trait> traits) {
    this.random = new Random(seed);
    this.traits = traits;
    this.scalars = new Scalars(random);
    this.containers = new Containers(random, traits, this);
  }

  Scalars scalars() {
    return scalars;
  }

  State initialState() {
    return new State(values(3), Map.of("b", shape(), "a", shape(), "c", shape()),
        Set.of(3L, 100L, -7L), new TreeMap<>(), new ArrayDeque<>(),
        Table.of(Map.of("first", value(1))), Table.empty(), List.of());
  }

  void fill(State state) {
    state.things().addAll(values(12));
    state.queue().addAll(values(2));
    for (int left = size(); left > 0; left--) {
      state.shapes().put(scalars.text(), shape());
      state.numbers().add(scalars.number());
    }
    for (int left = random.nextInt(4); left > 0; left--) {
      state.index().computeIfAbsent(scalars.text(), any -> new ArrayList<>()).add(scalars.text());
      state.table().put(scalars.text(), value(2));
      state.tokens().put(point(), List.of(scalars.token(), scalars.token()));
    }
    if (traits.contains(Trait.VERSION_2)) {
      state.later().addAll(values(2));
    }
  }

  /** Values for a command, which takes no null, no comparator, and no set in a generic field. */
  List<Object> request(boolean hasGenericFields) {
    List<Object> all = values(3);
    if (hasGenericFields) {
      all.addAll(List.of(scalars.unnumbered(), values(2), Optional.of(key()),
          new Box<>(new TreeMap<>(Map.of(LocalDate.EPOCH, key())))));
    }
    return all;
  }

  List<Object> values(int count) {
    List<Object> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      all.add(value(DEPTH));
    }
    return all;
  }

  /** Its hash is the same in every JVM. */
  Object key() {
    return switch (random.nextInt(4)) {
      case 0 -> scalars.number();
      case 1 -> point();
      default -> scalars.text();
    };
  }

  private Object value(int depth) {
    if (depth == 0 || random.nextInt(5) == 0) {
      return leaf();
    }
    return switch (random.nextInt(10)) {
      case 0 -> new Box<>(hasChance(Trait.ORDINARY_VALUES, 3) ? null : value(depth - 1));
      case 1 -> declared(Optional.ofNullable(random.nextBoolean() ? value(depth - 1) : null));
      default -> declared(container(depth));
    };
  }

  private Object container(int depth) {
    int size = depth == DEPTH ? size() : random.nextInt(4);
    // Only a large collection with immutable content is captured by reference.
    Supplier<Object> element = size < LARGE.get(0) ? () -> value(depth - 1)
        : random.nextBoolean() ? this::shape : this::leaf;
    if (!traits.contains(Trait.ANY_CLASS)) {
      return containers.plain(size, element);
    }
    boolean isShared = !earlierContainers.isEmpty() && random.nextInt(6) == 0;
    Object container = isShared ? scalars.oneOf(earlierContainers) : containers.any(size, element);
    // Snapshots refuse a wrapper of an EnumSet that another field has.
    if (!isShared && !(container instanceof EnumSet<?>)
        && (size < LARGE.get(0) || random.nextInt(4) == 0)) {
      earlierContainers.add(container);
    }
    while (random.nextInt(4) == 0) {
      container = containers.wrapped(container);
    }
    return container;
  }

  private int size() {
    return random.nextInt(4) == 0 ? scalars.oneOf(LARGE) : random.nextInt(6);
  }

  /** Puts it into a field of its type, unless a generic field may hold it. */
  private Object declared(Object value) {
    if (hasChance(Trait.ORDINARY_VALUES, 2)) {
      return value;
    } else if (value instanceof Optional<?> optional) {
      return new AsOptional(optional);
    } else if (value instanceof Map<?, ?> map) {
      return map instanceof SortedMap<?, ?> sorted && !hasChance(Trait.ANY_CLASS, 4)
          ? new AsSortedMap(sorted) : new AsMap(map);
    } else if (hasChance(Trait.ANY_CLASS, 8)) {
      return new AsCollection((Collection<?>) value);
    } else if (value instanceof Set<?> set) {
      return set instanceof SortedSet<?> sorted && !hasChance(Trait.ANY_CLASS, 4)
          ? new AsSortedSet(sorted) : new AsSet(set);
    } else if (value instanceof Queue<?> queue) {
      return queue instanceof Deque<?> deque ? new AsDeque(deque) : new AsQueue(queue);
    }
    return value instanceof List<?> list
        ? new AsList(list) : new AsCollection((Collection<?>) value);
  }

  private Object leaf() {
    if (!earlierLeaves.isEmpty() && hasChance(Trait.ANY_CLASS, 6)) {
      return scalars.oneOf(earlierLeaves);
    }
    Object leaf = switch (random.nextInt(8)) {
      case 0 -> shape();
      case 1 -> ofVersion();
      case 2 -> traits.contains(Trait.ORDINARY_VALUES) ? scalars.unnumbered() : key();
      case 3 -> hasChance(Trait.ANY_CLASS, 8) ? scalars.text() + "\ud83d" : key();
      default -> scalars.numbered();
    };
    earlierLeaves.add(leaf);
    return leaf;
  }

  private Object ofVersion() {
    return !hasChance(Trait.VERSION_2, 2)
        ? new Grown(random.nextInt(), Optional.empty(), new ArrayList<>())
        : scalars.oneOf(List.of(Colour.GREY, new Added(scalars.number()),
            new Grown(1, Optional.of(scalars.text()), new ArrayList<>()),
            new Grown(2, Optional.empty(), new ArrayList<>(List.of(scalars.number())))));
  }

  private Shape shape() {
    return switch (random.nextInt(3)) {
      case 0 -> point();
      case 1 -> new Circle(point(), Optional.of(scalars.decimal()));
      default -> new Label(scalars.token(), Colour.values()[random.nextInt(3)]);
    };
  }

  private Point point() {
    return new Point(random.nextInt(1000), scalars.text());
  }

  private boolean hasChance(Trait trait, int oneIn) {
    return traits.contains(trait) && random.nextInt(oneIn) == 0;
  }
}
