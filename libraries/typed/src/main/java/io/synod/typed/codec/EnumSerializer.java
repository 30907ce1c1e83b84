package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;

/** Writes the position of an enum constant, so new constants come last. */
final class EnumSerializer extends Serializer<Object> {
  private final Object[] constants;
  /** For each constant the version that added it. */
  private final List<Integer> since = new ArrayList<>();
  private final int typeSince;

  EnumSerializer(Class<?> type, int typeSince) {
    super(false, true);
    this.typeSince = typeSince;
    constants = type.getEnumConstants();
    constants(type).forEach(constant -> since.add(RecordSerializer.since(constant)));
  }

  /** The declarations of the constants, in order. */
  static List<Field> constants(Class<?> type) {
    List<Field> fields = new ArrayList<>();
    try {
      for (Object constant : type.getEnumConstants()) {
        fields.add(type.getField(((Enum<?>) constant).name()));
      }
    } catch (NoSuchFieldException e) {
      throw new IllegalStateException(type + " has no field for a constant", e);
    }
    return fields;
  }

  static String constant(Class<?> type, long position) {
    return "constant number " + (position + 1) + " of " + type.getSimpleName();
  }

  @Override
  public void write(Kryo kryo, Output output, Object value) {
    int position = ((Enum<?>) value).ordinal();
    Encoder out = (Encoder) output;
    out.uses(Math.max(since.get(position), out.allowed() == AllowedValues.REQUEST ? typeSince : 1));
    output.writeVarInt(position, true);
  }

  @Override
  public Object read(Kryo kryo, Input input, Class<?> type) {
    int position = input.readVarInt(true);
    if (position < 0 || position >= constants.length) {
      return ((Decoder) input).unknown(constant(type, position));
    }
    ((Decoder) input).uses(since.get(position));
    ((Decoder) input).usesEnum(typeSince);
    return constants[position];
  }
}
