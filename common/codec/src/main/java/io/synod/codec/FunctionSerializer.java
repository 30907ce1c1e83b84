package io.synod.codec;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * A serializer that consists of two functions: one writes the fields of a record, the other one
 * reads them.
 */
final class FunctionSerializer<T> extends Serializer<T> {
  private final BiConsumer<WireOutput, T> writer;
  private final Function<WireInput, T> reader;

  FunctionSerializer(BiConsumer<WireOutput, T> writer, Function<WireInput, T> reader) {
    super(false, true);
    this.writer = writer;
    this.reader = reader;
  }

  @Override
  public void write(Kryo kryo, Output output, T object) {
    writer.accept((WireOutput) output, object);
  }

  @Override
  public T read(Kryo kryo, Input input, Class<? extends T> type) {
    return reader.apply((WireInput) input);
  }
}
