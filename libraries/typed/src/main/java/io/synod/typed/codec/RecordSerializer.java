package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.KryoException;
import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import io.synod.typed.Extension;
import io.synod.typed.Since;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Writes the number of fields of a record and then the fields in order. It leaves out new fields at
 * the end that are empty, so that older releases can read a record which does not use them.
 */
final class RecordSerializer extends Serializer<Object> {
  /** Writes and reads a record without the number of its class. */
  final ValueCodec codec;
  final boolean hasComposedField;
  private final Constructor<?> constructor;
  private final int since;
  private final List<RecordField> fields = new ArrayList<>();
  /** The number of fields of the first version, which are always written. */
  private int first;
  /** The number of fields that are no {@link Extension}; -1 if the record itself is one. */
  private final int declared;
  private List<ValueCodec> later = List.of();

  /** Throws an {@link IllegalArgumentException} that names the field whose type is not possible. */
  RecordSerializer(Class<?> type, ValueCodecs codecs) {
    super(false, true);
    RecordComponent[] components = type.getRecordComponents();
    Class<?>[] types = new Class<?>[components.length];
    int last = 1;
    int extensions = 0;
    for (int i = 0; i < components.length; i++) {
      types[i] = components[i].getType();
      RecordField field = RecordField.of(components[i], codecs);
      if (field.since() < last) {
        throw new IllegalArgumentException(
            field.name() + " stands after a field of a later version: new fields come last");
      }
      last = field.since();
      boolean extension = components[i].isAnnotationPresent(Extension.class);
      extensions += extension ? 1 : 0;
      first += last == 1 && !extension ? 1 : 0;
      fields.add(field);
    }
    this.declared = type.isAnnotationPresent(Extension.class) ? -1 : fields.size() - extensions;
    this.since = codecs.since(type);
    this.hasComposedField = fields.stream().anyMatch(field -> field.codec().isComposed());
    this.codec = new ValueCodec(type.getSimpleName(),
        (out, record) -> write(null, out, record), in -> read(null, in, type), null);
    try {
      this.constructor = type.getDeclaredConstructor(types);
    } catch (NoSuchMethodException e) {
      throw new IllegalStateException(type + " has no canonical constructor", e);
    }
    constructor.setAccessible(true);
  }

  List<RecordField> fields() {
    return fields;
  }

  /** From now on these fields may follow, and are not passed to the constructor. */
  void leaveOut(List<ValueCodec> laterFields) {
    later = laterFields;
  }

  /** The version that added a type, field or constant. */
  static int since(AnnotatedElement element) {
    Since since = element.getAnnotation(Since.class);
    return since == null ? 1 : since.value();
  }

  @Override
  public void write(Kryo kryo, Output output, Object value) {
    Encoder out = (Encoder) output;
    out.record(value, () -> writeFields(out, value));
  }

  private void writeFields(Encoder out, Object record) {
    Object[] values = new Object[fields.size()];
    int firstNull = values.length;
    for (int i = 0; i < values.length; i++) {
      RecordField field = fields.get(i);
      values[i] = out.valueOf(field, record);
      if (values[i] == null) {
        out.needs(AllowedValues.FULL, () -> field.name() + " is null: make it an Optional");
        firstNull = Math.min(firstNull, i);
      }
    }
    int count = values.length;
    while (count > first && (count > declared
        ? out.isEmpty(fields.get(count - 1), values[count - 1])
        : out.omits(fields.get(count - 1), values[count - 1]))) {
      count--;
    }
    out.uses(since);
    boolean nulls = firstNull < count;
    if (nulls) {
      out.writeVarInt(Encoder.WITH_NULLS, true);
    }
    out.writeVarInt(count, true);
    for (int i = 0; i < count; i++) {
      out.field(nulls ? fields.get(i).orNull() : fields.get(i), values[i]);
    }
  }

  @Override
  public Object read(Kryo kryo, Input input, Class<?> type) {
    Decoder in = (Decoder) input;
    return in.record(() -> readFields(in, type));
  }

  private Object readFields(Decoder in, Class<?> type) {
    boolean nulls = in.takes(Encoder.WITH_NULLS);
    int count = in.readVarInt(true);
    if (count < first || count > fields.size() + later.size()) {
      throw new KryoException(type.getSimpleName() + " with " + count + " fields, where this"
          + " release has " + fields.stream().map(RecordField::name).toList());
    } else if (count > declared) {
      in.usesExtension();
    }
    in.uses(since);
    final Unknown before = in.lastUnknown();
    Object[] values = new Object[fields.size()];
    for (int i = 0; i < values.length; i++) {
      RecordField field = fields.get(i);
      if (i < count) {
        in.uses(field.since());
        values[i] = (nulls ? field.orNull() : field).codec().read(in);
      } else {
        values[i] = field.codec().empty().get();
      }
    }
    for (int i = 0; i < count - values.length; i++) {
      in.leaveOut(nulls ? later.get(i).orNull() : later.get(i));
    }
    return in.isCompleteSince(before)
        ? created(in, values, Math.min(count, values.length)) : in.lastUnknown();
  }

  private Object created(Decoder in, Object[] values, int count) {
    Object record;
    try {
      record = create(values);
    } catch (RefusedByApplicationException e) {
      return in.refused(e);
    }
    for (int i = 0; i < count; i++) {
      in.created(record, fields.get(i), values[i]);
    }
    return record;
  }

  /** A record like that one, with other values at these positions. */
  Object with(Object record, Map<Integer, Object> changes) {
    return create(IntStream.range(0, fields.size())
        .mapToObj(i -> changes.getOrDefault(i, fields.get(i).held(record))).toArray());
  }

  Object create(Object[] values) {
    try {
      return constructor.newInstance(values);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw new RefusedByApplicationException(
          "the constructor", constructor.getDeclaringClass(), e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot call " + constructor, e);
    }
  }
}
