package io.synod.typed;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Map;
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
      "com.google.common.collect.Immutable", "kotlin.collections.Empty");
  private static final ClassValue<Boolean> BUILT =
      named(KOTLIN + "ListBuilder", KOTLIN + "SetBuilder", KOTLIN + "MapBuilder");
  private static final ClassValue<Boolean> RANDOM =
      named("java.util.ImmutableCollections$Set", "java.util.ImmutableCollections$Map");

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
  static boolean hasRandomOrder(Object value) {
    return RANDOM.get(value.getClass());
  }

  /** The collection or map behind all wrappers; any other value as it is. */
  Object unwrap(Object value) {
    if (!WRAPPER.get(value.getClass())) {
      return value;
    }
    try {
      if (probe == null) {
        probe = new Probe();
      }
      return probe.behind(value);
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

    Object behind(Object wrapper) throws IOException {
      found = null;
      writeObject(wrapper);
      reset();
      // Some collections show a stand-in: those that nobody can change, and EnumSet.
      return found instanceof Iterable<?> || found instanceof Map<?, ?> ? found : wrapper;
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
