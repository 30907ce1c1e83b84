package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.KryoException;
import io.synod.typed.Extension;
import io.synod.typed.Table;
import java.lang.invoke.MethodType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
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
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the codec of a declared type. */
final class ValueCodecs {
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

  final Schema schema;
  final StoredArguments storedArguments;

  ValueCodecs(Schema schema) {
    this.schema = schema;
    this.storedArguments =
        new StoredArguments(schema.numbers().values(), schema.ownValues().keySet());
  }

  /** The version that added a type with a number. */
  int since(Class<?> type) {
    if (schema.ownValues().containsKey(type)) {
      return schema.ownValues().get(type).since();
    }
    return schema.blocks().stream().filter(block -> block.types().contains(type))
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
    if (field.getDeclaringRecord() != schema.state()) {
      return of(field.getGenericType());
    } else if (field.getType() == Table.class) {
      return table(field.getGenericType());
    }
    ValueCodec codec = of(field.getGenericType());
    if (MAPS.containsKey(field.getType())) { // it may have been a table in the heap
      return new ValueCodec(codec.name(), codec.writer(), in -> in.takes(Encoder.WITH_STORED)
          ? StoredEntries.read(in).decodeInto(codec.empty().get(), in.kryo,
              KeyCodec.of(argument(field.getGenericType(), 0), this),
              of(argument(field.getGenericType(), 1)))
          : codec.read(in), codec.empty());
    }
    return schema.blocks().stream().filter(block -> block.field().getType() == field.getType())
        .findFirst().map(block -> new ValueCodec(
            codec.name(), codec.writer(), codec.reader(), block.initial()::get))
        .orElse(codec);
  }

  /** Written like a map, so that a snapshot with a map in this field can be read. */
  private ValueCodec table(Type type) {
    KeyCodec.of(argument(type, 0), this);
    ValueCodec key = of(argument(type, 0));
    ValueCodec value = of(argument(type, 1));
    var create = schema.tables().create();
    return new ValueCodec("Table<" + key.name() + "," + value.name() + ">",
        (out, table) -> out.table((Table<?, ?>) table, key, value),
        in -> in.takes(Encoder.WITH_STORED) ? create.apply(Map.of(), StoredEntries.read(in))
            : create.apply((Map<?, ?>) in.map(Container.MAP, key, value), new StoredEntries()),
        Table::empty);
  }

  /** Throws an {@link IllegalArgumentException} if a field cannot have this type. */
  ValueCodec of(Type type) {
    Class<?> raw = raw(type);
    Class<?> boxed = MethodType.methodType(raw).wrap().returnType();
    if (Schema.isBuiltIn(boxed)) {
      return JdkValues.NUMBERED.getOrDefault(boxed, JdkValues.UNNUMBERED.get(boxed));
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
    List<String> numbers = schema.numbers().entrySet().stream()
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
    return numbered(JdkValues.NUMBERED.keySet().stream().filter(raw::isAssignableFrom)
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
