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
import java.util.Set;

/**
 * Reads those facts about a collection of the JDK that only its documented serialized form has. It
 * skips the elements, and writes nowhere. For one thread.
 */
final class SerialForm {
  private static final int DEFAULT_BUCKETS = 16;

  /** Null until it is needed. */
  private Stream stream;

  /** {@code firstBuckets} is for a table that has none yet; 0 if its constructor got no size. */
  record Sizing(float loadFactor, int firstBuckets) {}

  /**
   * What a wrapper holds.
   *
   * @param inner the first object that is no wrapper, which may be the stand-in of a collection;
   *     null if an earlier call has met it, and there was no {@link #forget} since
   * @param layers the rows of the wrappers, from the outside
   */
  record Wrapped(Object inner, List<Container> layers) {}

  Wrapped behind(Object wrapper) {
    Stream read = read(wrapper, Wanted.INNER);
    return new Wrapped(read.inner, List.copyOf(read.layers));
  }

  /** The enum of an {@code EnumMap}, of an {@code EnumSet}, or of a wrapper of such a set. */
  Class<?> enumOf(Object container) {
    Collection<?> keys = container instanceof Map<?, ?> map ? map.keySet()
        : container instanceof EnumSet<?> set && set.isEmpty() ? EnumSet.complementOf(set)
        : (Collection<?>) container;
    if (!keys.isEmpty()) {
      return ((Enum<?>) keys.iterator().next()).getDeclaringClass();
    }
    Class<?> type = read(container, Wanted.ENUM).enumType;
    forget();
    return type;
  }

  /** For a {@code HashMap} or {@code HashSet}. Slow unless it is empty. */
  Sizing sizingOf(Object table) {
    Stream read = read(table, Wanted.SIZING);
    forget();
    return table instanceof HashMap<?, ?> // whose fields are the load factor and the threshold
        ? new Sizing(Float.intBitsToFloat((int) (read.fields >> Integer.SIZE)), (int) read.fields)
        : new Sizing(read.loadFactor, read.buckets == DEFAULT_BUCKETS ? 0 : read.buckets);
  }

  void forget() {
    try {
      if (stream != null) {
        stream.reset();
        stream.root = null; // or the state could not be released
        stream.inner = null;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Stream read(Object value, Wanted wanted) {
    try {
      Stream used = stream == null ? new Stream(new Tail()) : stream;
      stream = null; // after an exception it is of no use
      try {
        used.begin(value, wanted);
        stream = used;
      } catch (Enough e) {
        return used;
      }
      return used;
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

  private static final class Stream extends ObjectOutputStream {
    private final Tail tail;
    private final List<Container> layers = new ArrayList<>();
    private Wanted wanted;
    private Object root;
    private Object inner;
    private Class<?> enumType;
    private long fields;
    private int buckets;
    private float loadFactor;

    Stream(Tail tail) throws IOException {
      super(tail);
      this.tail = tail;
      enableReplaceObject(true);
    }

    void begin(Object value, Wanted what) throws IOException {
      wanted = what;
      root = value;
      inner = null;
      enumType = null;
      buckets = 0;
      layers.clear();
      writeObject(value);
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
