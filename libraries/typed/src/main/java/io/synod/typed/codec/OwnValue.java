package io.synod.typed.codec;

import io.synod.typed.Command;
import io.synod.typed.Query;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** A class that the application writes and reads itself; see {@code Types.addValue}. */
public record OwnValue<T>(
    Class<T> type, int since, Function<? super T, byte[]> writer, Parser<T> parser) {
  /** As {@code Types.Parser}. */
  public interface Parser<T> {
    T parse(byte[] bytes) throws IOException;
  }

  public OwnValue {
    Objects.requireNonNull(writer, "writer");
    if (type.isRecord() || type.isEnum() || Modifier.isAbstract(type.getModifiers())
        || Stream.of(Command.class, Query.class, Collection.class, Map.class)
            .anyMatch(other -> other.isAssignableFrom(type))) {
      throw new IllegalArgumentException(type.getName() + " cannot be added as a value: it must be"
          + " a concrete class, and no record, enum, array, collection, command or query");
    }
  }

  ValueCodec codec() {
    return ValueCodec.scalar(type, null, (out, value) -> {
      out.uses(since);
      out.block(writer.apply(value));
    }, in -> {
      in.uses(since);
      return parse(in.block());
    });
  }

  private T parse(byte[] bytes) {
    try {
      return Objects.requireNonNull(parser.parse(bytes), "the result is null");
    } catch (IOException | RuntimeException e) {
      throw new RefusedByApplicationException("the parser", type, e);
    }
  }
}
