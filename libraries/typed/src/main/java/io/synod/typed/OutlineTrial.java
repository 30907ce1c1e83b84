package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.Kryo;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Tries a {@link Draft} without building its large collections again. Constructors get stand-ins
 * for them. If none calls a method of a stand-in, the content cannot have made a difference.
 */
final class OutlineTrial extends TrialDecoder {
  private static final List<Class<?>> INTERFACES = List.of(Collection.class, List.class,
      Queue.class, Deque.class, Set.class, NavigableSet.class, Map.class, NavigableMap.class);

  private final Set<Integer> postponed = new HashSet<>();
  private boolean touched;

  private OutlineTrial(Kryo kryo, byte[] outline) {
    super(kryo, outline);
  }

  /** False if only a trial of the whole snapshot can tell. */
  static boolean passes(Codec codec, Draft draft) {
    try {
      OutlineTrial in = new OutlineTrial(codec.forState(), draft.outline());
      List<Draft.Content> contents = draft.contents();
      contents.forEach(content -> in.postponed.add(content.position()));
      SnapshotFormat.read(in);
      if (!in.touched) {
        contents.forEach(content -> content.values().tryOut(codec, draft.version()));
      }
      return !in.touched;
    } catch (RuntimeException | AssertionError e) { // also if a field has a class, such as TreeMap
      return false;
    }
  }

  @Override
  Object container(Supplier<Object> content) {
    Object read = content.get();
    // A comparator may precede the size, which is the last byte of an empty one.
    boolean isPostponed = postponed.remove(position() - 1);
    return !isPostponed ? read : Proxy.newProxyInstance(OutlineTrial.class.getClassLoader(),
        INTERFACES.stream().filter(type -> type.isInstance(read)).toArray(Class<?>[]::new),
        (proxy, method, arguments) -> {
          touched = true;
          throw new UnsupportedOperationException();
        });
  }
}
