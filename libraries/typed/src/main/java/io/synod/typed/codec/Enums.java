package io.synod.typed.codec;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;

/** Writes the position of an enum constant, so new constants come last. */
final class Enums {
  private Enums() {}

  /** {@code typeSince} is the version that added the enum itself. */
  static ValueCodec codec(Class<?> type, int typeSince) {
    Object[] constants = type.getEnumConstants();
    int[] since = constants(type).stream().mapToInt(RecordSerializer::since).toArray();
    return new ValueCodec(type.getSimpleName(), (out, value) -> {
      int position = ((Enum<?>) value).ordinal();
      out.uses(Math.max(since[position], out.allowed() == AllowedValues.REQUEST ? typeSince : 1));
      out.writeVarInt(position, true);
    }, in -> {
      int position = in.readVarInt(true);
      if (position < 0 || position >= constants.length) {
        return in.unknown(constant(type, position));
      }
      in.uses(since[position]);
      in.usesEnum(typeSince);
      return constants[position];
    }, null);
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
}
