package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import java.util.Collection;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.stream.Stream;

/**
 * A value without a number, in a field whose declaration does not name its type: a list in a
 * generic record, for example. Its bytes are the position of its type, and then the value.
 */
record Undeclared(int position, Object value) {
  /** The first that fits counts. Positions are stored, so new types go into {@link JdkValues}. */
  private static final List<Class<?>> TYPES = Stream.concat(
      Stream.<Class<?>>of(Optional.class, LinkedList.class, List.class, SortedSet.class, Set.class,
          Queue.class, Collection.class, SortedMap.class, Map.class),
      JdkValues.UNNUMBERED.keySet().stream()).toList();

  /** Whether a field of that type can hold such a value. */
  static boolean fitsInto(Class<?> declared) {
    return TYPES.stream().anyMatch(declared::isAssignableFrom);
  }

  static Optional<Undeclared> of(Object value) {
    for (int i = 0; i < TYPES.size(); i++) {
      if (TYPES.get(i).isInstance(value)) {
        return Optional.of(new Undeclared(i, value));
      }
    }
    return Optional.empty();
  }

  /** In any application, a client could send a set whose hashes collide, and stall the node. */
  static AllowedValues neededFor(int position) {
    Class<?> type = TYPES.get(position);
    return type == Set.class || type == Map.class ? AllowedValues.FULL : AllowedValues.REQUEST;
  }

  /** Writes this record, and reads its value. */
  static ValueCodec codec(ValueCodecs values) {
    // A linked list may be meant as a List or as a Deque.
    List<ValueCodec> codecs = TYPES.stream().map(type -> type == LinkedList.class
        ? ValueCodecs.collection(values.of(Object.class), Container.LINKED_LIST) : values.of(type))
        .toList();
    return new ValueCodec("Object", (out, record) -> {
      Undeclared undeclared = (Undeclared) record;
      out.writeByte(undeclared.position);
      codecs.get(undeclared.position).write(out, undeclared.value);
    }, in -> {
      int position = in.readByteUnsigned();
      if (position >= codecs.size()) {
        throw new KryoException("a value of the kind " + position);
      }
      in.needs(neededFor(position));
      return codecs.get(position).read(in);
    }, null);
  }
}
