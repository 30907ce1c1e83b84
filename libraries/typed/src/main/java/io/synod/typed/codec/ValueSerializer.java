package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;

/** Writes values of a type that has one codec. */
final class ValueSerializer extends Serializer<Object> {
  private final ValueCodec codec;

  ValueSerializer(ValueCodec codec) {
    super(false, true);
    this.codec = codec;
  }

  @Override
  public void write(Kryo kryo, Output output, Object value) {
    codec.write((Encoder) output, value);
  }

  @Override
  public Object read(Kryo kryo, Input input, Class<?> type) {
    return codec.read((Decoder) input);
  }
}
