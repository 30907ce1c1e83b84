package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.KryoException;
import io.synod.typed.commit.Extensions;
import io.synod.typed.commit.Transactions;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the codec of a declared type. */
final class ValueCodecs {
  static final Map<Class<?>, ValueCodec> OF_JDK = JdkValues.codecs();

  /** Decimal numbers with more digits would make a later addition slow. */
  private static final int MAX_SCALE = 1000;

  /** The collections whose order is the same at every replica. */
  private static final Map<Class<?>, Container> COLLECTIONS = Map.ofEntries(
      Map.entry(Collection.class, Container.LIST), Map.entry(List.class, Container.LIST),
      Map.entry(ArrayList.class, Container.LIST), Map.entry(Set.class, Container.SET),
      Map.entry(LinkedHashSet.class, Container.SET),
      Map.entry(SortedSet.class, Container.SORTED_SET),
      Map.entry(NavigableSet.class, Container.SORTED_SET),
      Map.entry(TreeSet.class, Container.SORTED_SET), Map.entry(Queue.class, Container.DEQUE),
      Map.entry(Deque.class, Container.DEQUE), Map.entry(ArrayDeque.class, Container.DEQUE));

  private static final Map<Class<?>, Container> MAPS = Map.of(
      Map.class, Container.MAP, LinkedHashMap.class, Container.MAP,
      SortedMap.class, Container.SORTED_MAP, NavigableMap.class, Container.SORTED_MAP,
      TreeMap.class, Container.SORTED_MAP);

  private final Map<Class<?>, ValueCodec> scalars = new LinkedHashMap<>();
  private final SortedMap<Integer, Class<?>> numbered;
  private final Class<?> state;
  private final List<Types.Block> blocks;
  private final Map<Class<?>, OwnValue<?>> own;
  private final StoredArguments storedArguments;

  ValueCodecs(Types<?> types) {
    this.blocks = types.blocks();
    this.state = types.state();
    this.numbered = types.numbers();
    this.own = types.ownValues();
    this.storedArguments = new StoredArguments(numbered.values(), own.keySet());
    scalar(Integer.class, 0, (out, v) -> out.writeVarInt(v, false), in -> in.readVarInt(false));
    scalar(Long.class, 0L, (out, v) -> out.writeVarLong(v, false), in -> in.readVarLong(false));
    scalar(String.class, "", Encoder::text, Decoder::text);
    scalar(Boolean.class, false, Encoder::writeBoolean, Decoder::readBoolean);
    scalar(Double.class, 0.0, Encoder::writeDouble, Decoder::readDouble);
    scalar(Float.class, 0f, Encoder::writeFloat, Decoder::readFloat);
    scalar(Byte.class, (byte) 0, Encoder::writeByte, Decoder::readByte);
    scalar(Short.class, (short) 0, (out, v) -> out.writeShort(v), Decoder::readShort);
    scalar(Character.class, '\0', Encoder::writeChar, Decoder::readChar);
    scalar(byte[].class, new byte[0], Encoder::array, Decoder::array);
    scalar(BigDecimal.class, BigDecimal.ZERO, ValueCodecs::writeDecimal, ValueCodecs::readDecimal);
    scalar(Duration.class, Duration.ZERO, (out, v) -> writeTime(out, v.getSeconds(), v.getNano()),
        in -> Duration.ofSeconds(in.readVarLong(false), in.readVarInt(true)));
    scalar(Instant.class, null, (out, v) -> writeTime(out, v.getEpochSecond(), v.getNano()),
        in -> Instant.ofEpochSecond(in.readVarLong(false), in.readVarInt(true)));
    scalar(UUID.class, null, (out, v) -> {
      out.writeLong(v.getMostSignificantBits());
      out.writeLong(v.getLeastSignificantBits());
    }, in -> new UUID(in.readLong(), in.readLong()));
  }

  /** The types whose values have a codec of their own, always in the same order. */
  Map<Class<?>, ValueCodec> scalars() {
    return scalars;
  }

  StoredArguments storedArguments() {
    return storedArguments;
  }

  /** The version that added a type with a number. */
  int since(Class<?> type) {
    if (own.containsKey(type)) {
      return own.get(type).since();
    }
    Class<?> listed = Extensions.TYPES.contains(type) ? Transactions.class : type;
    return blocks.stream().filter(block -> block.types().contains(listed))
        .mapToInt(block -> RecordSerializer.since(block.field()))
        .reduce(RecordSerializer.since(type), Math::max);
  }

  /** The first version that has this type and its arguments. */
  int sinceOfAll(Type type) {
    Stream<Type> arguments = type instanceof ParameterizedType generic
        ? Stream.of(generic.getActualTypeArguments()) : Stream.empty();
    return arguments.mapToInt(this::sinceOfAll).reduce(since(raw(type)), Math::max);
  }

  /** As {@link #of(Type)}. A field of the state may also be a table, or a block that is new. */
  ValueCodec ofField(RecordComponent field) {
    if (field.getDeclaringRecord() != state) {
      return of(field.getGenericType());
    } else if (field.getType() == Table.class) {
      return table(field.getGenericType());
    }
    ValueCodec codec = of(field.getGenericType());
    if (MAPS.containsKey(field.getType())) { // it may have been a table in the heap
      return new ValueCodec(codec.name(), codec.writer(), in -> in.takes(Encoder.WITH_STORED)
          ? StoredEntries.read(in).decodeInto(codec.empty().get(), in.kryo,
              KeyCodec.of(argument(field.getGenericType(), 0)),
              of(argument(field.getGenericType(), 1)))
          : codec.read(in), codec.empty());
    }
    return blocks.stream().filter(block -> block.field().getType() == field.getType()).findFirst()
        .map(block -> new ValueCodec(
            codec.name(), codec.writer(), codec.reader(), block.initial()::get))
        .orElse(codec);
  }

  /** Written like a map, so that a snapshot with a map in this field can be read. */
  private ValueCodec table(Type type) {
    KeyCodec.of(argument(type, 0));
    ValueCodec key = of(argument(type, 0));
    ValueCodec value = of(argument(type, 1));
    return new ValueCodec("Table<" + key.name() + "," + value.name() + ">",
        (out, table) -> out.table((Table<?, ?>) table, key, value),
        in -> in.takes(Encoder.WITH_STORED) ? new Table<>(StoredEntries.read(in))
            : new Table<>((Map<?, ?>) in.map(Container.MAP, key, value)), Table::empty);
  }

  /** Throws an {@link IllegalArgumentException} if a field cannot have this type. */
  ValueCodec of(Type type) {
    Class<?> raw = raw(type);
    ValueCodec scalar = scalars.get(MethodType.methodType(raw).wrap().returnType());
    if (scalar != null) {
      return scalar;
    } else if (OF_JDK.containsKey(raw)) {
      return OF_JDK.get(raw);
    } else if (raw == Table.class) {
      throw new IllegalArgumentException("only a field of the state itself can be a Table");
    } else if (raw == Optional.class) {
      return optional(of(argument(type, 0)));
    } else if (COLLECTIONS.containsKey(raw)) {
      return collection(of(argument(type, 0)), COLLECTIONS.get(raw));
    } else if (MAPS.containsKey(raw)) {
      return map(of(argument(type, 0)), of(argument(type, 1)), MAPS.get(raw));
    } else if (raw.isAnnotationPresent(Extension.class)) {
      return numbered(raw.getSimpleName(), raw);
    }
    if (raw.isRecord()) {
      // A generic field must not come back as another class than its argument names.
      storedArguments.of(type).map(ValueCodecs::raw)
          .filter(ValueCodecs::isContainer).forEach(this::of);
    }
    boolean open = raw.isInterface() || raw == Object.class;
    List<String> numbers = numbered.entrySet().stream()
        .filter(one -> open ? raw.isAssignableFrom(one.getValue()) : raw == one.getValue())
        .map(one -> one.getKey().toString()).toList();
    if (numbers.isEmpty()) {
      throw new IllegalArgumentException(isContainer(raw)
          ? raw.getSimpleName() + " has no order that is equal at all replicas, or is unknown: use"
              + " TreeMap, TreeSet, ArrayList or ArrayDeque"
          : withoutNumber(raw));
    }
    if (raw == Object.class) {
      return numbered("Object", raw);
    }
    return numbered(scalars.keySet().stream().filter(raw::isAssignableFrom)
        .map(one -> one.getSimpleName() + "|").collect(Collectors.joining())
        + "{" + String.join(",", numbers) + "}", raw);
  }

  static boolean isContainer(Class<?> type) {
    return Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type);
  }

  /** Says what to do about a type that cannot be written. */
  static String withoutNumber(Class<?> type) {
    if (type.isArray()) {
      return type.getTypeName() + " is an array: use a List";
    }
    return type.getName() + " has no number: " + (type.isRecord() || type.isEnum()
        ? "add it to Types" : type.isInterface() ? "add its records to Types"
        : "if it is immutable, add it with Types.addValue, and otherwise use a record");
  }

  /** An object with the number of its class, because it may be one of several. */
  private static ValueCodec numbered(String name, Class<?> declared) {
    BiConsumer<Encoder, Object> writer =
        Undeclared.fitsInto(declared) ? Encoder::anyObject : Encoder::object;
    return new ValueCodec(name, writer, in -> {
      Object value = in.object();
      if (!declared.isInstance(value) && !(value instanceof Unknown)) {
        throw new KryoException(value.getClass() + " is no " + declared);
      }
      return value;
    }, null);
  }

  static ValueCodec optional(ValueCodec element) {
    return new ValueCodec("Optional<" + element.name() + ">", (out, value) -> {
      Optional<?> optional = (Optional<?>) value;
      out.writeBoolean(optional.isPresent());
      optional.ifPresent(present -> element.write(out, present));
    }, in -> in.readBoolean() ? Optional.of(element.read(in)) : Optional.empty(), Optional::empty);
  }

  static ValueCodec collection(ValueCodec element, Container declared) {
    return new ValueCodec(declared.behaviour() + "<" + element.name() + ">",
        (out, value) -> out.collection((Collection<?>) value, declared, element),
        in -> in.collection(declared, element), declared::create);
  }

  static ValueCodec map(ValueCodec key, ValueCodec value, Container declared) {
    return new ValueCodec(declared.behaviour() + "<" + key.name() + "," + value.name() + ">",
        (out, map) -> out.map((Map<?, ?>) map, declared, key, value),
        in -> in.map(declared, key, value), declared::create);
  }

  private static void writeTime(Encoder out, long seconds, int nanos) {
    out.writeVarLong(seconds, false);
    out.writeVarInt(nanos, true);
  }

  private static void writeDecimal(Encoder out, BigDecimal value) {
    out.writeVarInt(checkScale(value.scale()), false);
    out.block(value.unscaledValue().toByteArray());
  }

  private static BigDecimal readDecimal(Decoder in) {
    int scale = checkScale(in.readVarInt(false));
    BigInteger digits = new BigInteger(in.block());
    // The constructor would keep the BigInteger, which more than doubles the size.
    return digits.bitLength() < Long.SIZE
        ? BigDecimal.valueOf(digits.longValue(), scale) : new BigDecimal(digits, scale);
  }

  private static int checkScale(int scale) {
    if (Math.abs((long) scale) > MAX_SCALE) {
      throw new IllegalArgumentException("a BigDecimal has the scale " + scale + "; the limit is "
          + MAX_SCALE);
    }
    return scale;
  }

  private <T> void scalar(
      Class<T> type, T empty, BiConsumer<Encoder, T> writer, Function<Decoder, T> reader) {
    scalars.put(type, ValueCodec.scalar(type, empty, writer, reader));
  }

  static Type argument(Type type, int index) {
    return type instanceof ParameterizedType parameterized
        ? parameterized.getActualTypeArguments()[index] : Object.class;
  }

  /** The class of a type; for a variable, the class that its values have at least. */
  static Class<?> raw(Type type) {
    if (type instanceof Class<?> plain) {
      return plain;
    } else if (type instanceof ParameterizedType parameterized) {
      return raw(parameterized.getRawType());
    } else if (type instanceof TypeVariable<?> variable) {
      return raw(variable.getBounds()[0]);
    } else if (type instanceof WildcardType wildcard) {
      return raw(wildcard.getUpperBounds()[0]);
    }
    throw new IllegalArgumentException(type + " is an array: use a List");
  }
}
