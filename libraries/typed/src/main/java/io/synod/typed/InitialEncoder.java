package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.Kryo;
import java.util.Collection;
import java.util.PriorityQueue;

/** Copies an initial state. It sorts the results of {@code Set.of} and {@code Map.of}. */
final class InitialEncoder extends Encoder {
  private final Wrappers wrappers = new Wrappers();
  private int priorityQueues;

  private InitialEncoder(Kryo kryo) {
    super(kryo);
  }

  /** A state whose collections can be changed, and what a snapshot of it needs. */
  record Copy(ReplicatedState state, Repertoire needs) {}

  static Copy copy(Types<?> types, ReplicatedState state) {
    return types.use(codec -> {
      InitialEncoder out = new InitialEncoder(codec.forState());
      byte[] bytes = Codec.encode(state, out);
      ReplicatedState copy = codec.decode(ReplicatedState.class, bytes, 1, Repertoire.FULL);
      if (out.priorityQueues > 0 && priorityQueues(codec, copy) < out.priorityQueues) {
        // Logs of earlier releases were applied to the plain queue, and must replay alike.
        Warnings.log("a PriorityQueue in the initial " + types.state().getSimpleName() + " becomes"
            + " a first-in, first-out queue: in a new application, declare a SortedSet instead");
      }
      return new Copy(copy, out.used() == Repertoire.BASIC ? Repertoire.BASIC : Repertoire.FULL);
    });
  }

  /** A constructor may have made them again. */
  private static int priorityQueues(Codec codec, ReplicatedState state) {
    InitialEncoder out = new InitialEncoder(codec.forState());
    out.object(state);
    return out.priorityQueues;
  }

  @Override
  void elements(Collection<?> elements, ValueCodec element) {
    priorityQueues += elements instanceof PriorityQueue<?> ? 1 : 0;
    super.elements(elements, element);
  }

  @Override
  boolean sorts(Object container) {
    return wrappers.hasRandomOrder(container);
  }
}
