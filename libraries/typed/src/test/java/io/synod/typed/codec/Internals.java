package io.synod.typed.codec;

import io.synod.typed.Replica;
import io.synod.typed.Types;
import java.util.List;
import java.util.stream.Stream;

/** What the tests of other packages need from inside of the serializer. */
public final class Internals {
  /** From that size on, the order of a linked map is remembered. */
  public static final int LARGE_MAP = AccessOrders.LARGE;

  private Internals() {}

  public static Codec newCodec(Types<?> types) {
    return new Codec(Replica.codecsOf(types));
  }

  /** The warnings about records of sealed interfaces that have no number. */
  public static List<String> withoutNumbers(Types<?> types) {
    return SealedTypes.withoutNumbers(newCodec(types).values);
  }

  /** One for each row of the table, in order. */
  public static Stream<Object> emptyContainers() {
    return Stream.of(Container.values()).map(Container::create);
  }
}
