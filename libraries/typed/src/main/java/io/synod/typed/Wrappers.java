package io.synod.typed;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Knows the collections that nobody can change, and looks behind the wrappers of
 * {@link java.util.Collections}, whose content another field may change. For one thread.
 */
final class Wrappers {
  private static final String JDK = "java.util.Collections$";
  /** The results of {@code buildList} and the like. */
  private static final String KOTLIN = "kotlin.collections.builders.";
  private static final ClassValue<Boolean> WRAPPER =
      named(JDK + "Unmodifiable", JDK + "Synchronized", JDK + "Checked");
  private static final ClassValue<Boolean> IMMUTABLE = named(
      "java.util.ImmutableCollections$", JDK + "Empty", JDK + "Singleton", JDK + "CopiesList",
      "com.google.common.collect.Immutable", "kotlin.collections.Empty", Unordered.class.getName());
  private static final ClassValue<Boolean> BUILT =
      named(KOTLIN + "ListBuilder", KOTLIN + "SetBuilder", KOTLIN + "MapBuilder");
  private static final ClassValue<Boolean> RANDOM = named("java.util.ImmutableCollections$Set",
      "java.util.ImmutableCollections$Map", Unordered.class.getName());
  /** What serialization shows of {@code Set.of}, {@code Map.of} and {@code List.of}. */
  private static final String OF = "java.util.CollSer";
  /** Also the views of their keys and values. */
  private static final ClassValue<Boolean> HASHED =
      named("java.util.Hash", "java.util.concurrent.ConcurrentHashMap");

  /** Null until it is needed. */
  private Probe probe;

  /** Whether the name of a class, or of one of its superclasses, begins in such a way. */
  private static ClassValue<Boolean> named(String... prefixes) {
    return new ClassValue<>() {
      @Override
      protected Boolean computeValue(Class<?> type) {
        return Stream.of(prefixes).anyMatch(type.getName()::startsWith)
            || type.getSuperclass() != null && get(type.getSuperclass());
      }
    };
  }

  /** For a result of {@link #unwrap}. */
  static boolean isImmutable(Object value) {
    return IMMUTABLE.get(value.getClass()) || isWrapper(value) || isBuilt(value);
  }

  static boolean isBuilt(Object value) {
    return BUILT.get(value.getClass());
  }

  static boolean isWrapper(Object value) {
    return WRAPPER.get(value.getClass());
  }

  /** Whether each JVM draws another order for it. */
  boolean hasRandomOrder(Object container) {
    return isRandom(container, content(container));
  }

  /** The same, or it has the order of a hash table. */
  boolean hasNoOrder(Object container) {
    Object content = content(container);
    return isRandom(container, content) || HASHED.get(content.getClass())
        && !(content instanceof LinkedHashMap<?, ?> || content instanceof LinkedHashSet<?>);
  }

  private static boolean isRandom(Object container, Object content) {
    return RANDOM.get(content.getClass()) || content.getClass().getName().equals(OF)
        && (container instanceof Set<?> || container instanceof Map<?, ?>);
  }

  /** Spares the look behind a wrapper that promises an order. */
  private Object content(Object value) {
    return !isWrapper(value) || value instanceof List<?> || value instanceof SortedSet<?>
        || value instanceof SortedMap<?, ?> ? value : behind(value);
  }

  /** The collection or map behind all wrappers; any other value as it is. */
  Object unwrap(Object value) {
    if (!isWrapper(value)) {
      return value;
    }
    // Some collections show a stand-in: those that nobody can change, and EnumSet.
    Object found = behind(value);
    return found instanceof Iterable<?> || found instanceof Map<?, ?> ? found : value;
  }

  private Object behind(Object wrapper) {
    return probing(stream -> Objects.requireNonNullElse(stream.next(wrapper), wrapper));
  }

  /** One of these distinct sets that is behind one of the wrappers, even if it has a stand-in. */
  <T> Optional<T> anyBehind(List<?> wrappers, List<T> sets) {
    return probing(stream -> {
      wrappers.forEach(stream::next);
      return sets.stream().filter(set -> stream.next(set) == null).findFirst();
    });
  }

  private <T> T probing(Function<Probe, T> user) {
    try {
      if (probe == null) {
        probe = new Probe();
      }
      T result = user.apply(probe);
      probe.reset();
      return result;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Only serialization shows what a wrapper wraps. This stream skips that and writes nowhere. */
  private static final class Probe extends ObjectOutputStream {
    private Object found;

    Probe() throws IOException {
      super(OutputStream.nullOutputStream());
      enableReplaceObject(true);
    }

    /** The first object in that one which is no wrapper; null if it was seen since the reset. */
    Object next(Object value) {
      try {
        writeObject(value);
        return found;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      } finally {
        found = null;
      }
    }

    @Override
    protected Object replaceObject(Object object) {
      if (WRAPPER.get(object.getClass())) {
        return object;
      }
      found = found == null ? object : found;
      return null;
    }
  }
}
