package io.synod.typed.codec;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reads those facts about a collection of the JDK that only its documented serialized form has. It
 * skips the elements, and writes nowhere. For one thread.
 */
final class SerialForm {
  private static final int DEFAULT_BUCKETS = 16;

  /** Null until it is needed. */
  private Recorder idle;

  /** {@code firstBuckets} is for a table that has none yet; 0 if its constructor got no size. */
  record Sizing(float loadFactor, int firstBuckets) {}

  /**
   * What a wrapper holds.
   *
   * @param inner the first object that is no wrapper, which may be the stand-in of a collection
   * @param layers the rows of the wrappers, from the outside
   */
  record Wrapped(Object inner, List<Container> layers) {}

  Wrapped behind(Object wrapper) {
    return read(List.of(wrapper), Wanted.INNER, seen -> new Wrapped(
        Objects.requireNonNullElse(seen.inner, wrapper), List.copyOf(seen.layers)));
  }

  /** One of these distinct sets that is behind one of the wrappers, even if it has a stand-in. */
  Optional<?> anyBehind(List<?> wrappers, List<?> sets) {
    int index = read(Stream.concat(wrappers.stream(), sets.stream()).toList(), Wanted.INNER,
        seen -> seen.lastRepeated - wrappers.size());
    return index < 0 ? Optional.empty() : Optional.of(sets.get(index));
  }

  /** The enum of an {@code EnumMap}, of an {@code EnumSet}, or of a wrapper of such a set. */
  Class<?> enumOf(Object container) {
    Collection<?> keys = container instanceof Map<?, ?> map ? map.keySet()
        : container instanceof EnumSet<?> set && set.isEmpty() ? EnumSet.complementOf(set)
        : (Collection<?>) container;
    if (!keys.isEmpty()) {
      return ((Enum<?>) keys.iterator().next()).getDeclaringClass();
    }
    return read(List.of(container), Wanted.ENUM, seen -> seen.enumType);
  }

  /** The sizing of a {@code HashMap} or {@code HashSet}. Slow unless it is empty. */
  Sizing sizingOf(Object table) {
    return read(List.of(table), Wanted.SIZING, seen -> table instanceof HashMap<?, ?>
        // Its fields, the load factor and the threshold, are the last eight bytes of its head.
        ? new Sizing(Float.intBitsToFloat((int) (seen.fields >> Integer.SIZE)), (int) seen.fields)
        : new Sizing(seen.loadFactor, seen.buckets == DEFAULT_BUCKETS ? 0 : seen.buckets));
  }

  private <T> T read(List<?> values, Wanted wanted, Function<Recorder, T> facts) {
    try {
      Recorder used = idle == null ? new Recorder(new Tail()) : idle;
      idle = null; // after an exception it is of no use
      try {
        used.writeAll(values, wanted);
      } catch (Enough e) {
        return facts.apply(used);
      }
      T found = facts.apply(used);
      used.reset();
      used.root = null; // or the state could not be released
      used.inner = null;
      idle = used;
      return found;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private enum Wanted { INNER, ENUM, SIZING }

  /** Ends the serialization before the elements. */
  private static final class Enough extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Keeps the last eight bytes. */
  private static final class Tail extends OutputStream {
    private long last;

    @Override
    public void write(int next) {
      last = last << Byte.SIZE | next & 0xff;
    }
  }

  private static final class Recorder extends ObjectOutputStream {
    private final Tail tail;
    private final List<Container> layers = new ArrayList<>();
    private Wanted wanted;
    private Object root;
    private Object inner;
    /** The position of the last value that showed nothing new. */
    private int lastRepeated;
    private Class<?> enumType;
    private long fields;
    private int buckets;
    private float loadFactor;

    Recorder(Tail tail) throws IOException {
      super(tail);
      this.tail = tail;
      enableReplaceObject(true);
    }

    void writeAll(List<?> values, Wanted what) throws IOException {
      wanted = what;
      enumType = null;
      buckets = 0;
      lastRepeated = -1;
      layers.clear();
      for (int i = 0; i < values.size(); i++) {
        root = values.get(i);
        inner = null;
        writeObject(root);
        lastRepeated = inner == null ? i : lastRepeated;
      }
    }

    @Override
    protected Object replaceObject(Object object) {
      if (wanted == Wanted.SIZING && object != root) {
        throw new Enough();
      } else if (wanted != Wanted.INNER) {
        return object;
      } else if (Wrappers.isWrapper(object)) {
        layers.add(Container.ofClass(object).orElseThrow());
        return object;
      }
      inner = inner == null ? object : inner;
      return null;
    }

    @Override
    protected void writeClassDescriptor(ObjectStreamClass description) {}

    @Override
    protected void annotateClass(Class<?> type) {
      enumType = type.isEnum() ? type : enumType;
    }

    @Override
    public void defaultWriteObject() throws IOException {
      super.defaultWriteObject();
      fields = tail.last;
    }

    @Override
    public void writeInt(int number) {
      buckets = buckets == 0 && root instanceof Set<?> ? number : buckets;
    }

    @Override
    public void writeFloat(float number) {
      loadFactor = number;
    }
  }
}
