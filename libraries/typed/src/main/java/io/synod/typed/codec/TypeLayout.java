package io.synod.typed.codec;

import io.synod.typed.Command;
import io.synod.typed.Extension;
import io.synod.typed.Query;
import io.synod.typed.Renamed;
import io.synod.typed.Warnings;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The part of a {@code Layout} that describes one record or enum. Types are named as in
 * {@link ValueCodec#name}.
 *
 * @param kind {@code record}, {@code enum} or {@code value}, or the roles of a record, such as
 *     {@code command}
 * @param result the type that a command or query returns; otherwise empty
 */
public record TypeLayout(
    int number, String kind, String name, String result, int since, List<Part> parts) {
  /** The records and enums that a type can hold. */
  public static final Pattern NUMBERS = Pattern.compile("\\{([0-9,]*)}");

  /** A field, or a constant, whose type is empty. */
  public record Part(String name, String type, int since) {}

  /** All types of an application, by their numbers. Warns of those that may lack one. */
  public static SortedMap<Integer, TypeLayout> allOf(Codec codec) {
    SortedMap<Integer, TypeLayout> all = new TreeMap<>();
    codec.values.schema.numbers()
        .forEach((number, type) -> all.put(number, of(number, type, codec.values)));
    SealedTypes.withoutNumbers(codec.values).forEach(Warnings::log);
    return all;
  }

  private static TypeLayout of(int number, Class<?> type, ValueCodecs values) {
    Class<?> state = values.schema.state();
    List<Part> parts = new ArrayList<>();
    if (type.isEnum()) {
      Enums.constants(type).forEach(constant -> parts.add(
          new Part(name(constant, constant.getName()), "", since(constant))));
    } else if (type.isRecord()) {
      for (RecordComponent field : type.getRecordComponents()) {
        if (!field.isAnnotationPresent(Extension.class)) {
          parts.add(new Part(
              name(field, field.getName()), values.ofField(field).name(), since(field)));
        }
      }
    }
    String result = Codec.resultOf(type, state)
        .map(known -> known == Void.class ? "Void" : values.of(known).name()).orElse("");
    return new TypeLayout(number, kind(type, state), type.getSimpleName(), result,
        Math.max(1, values.since(type)), List.copyOf(parts));
  }

  /** With the extensions of its class, and without later parts, which may still change. */
  public TypeLayout asSent(Codec codec, int active) {
    Class<?> type = codec.values.schema.numbers().get(number);
    Stream<Part> extensions = Stream.ofNullable(type.getRecordComponents()).flatMap(Stream::of)
        .filter(field -> field.isAnnotationPresent(Extension.class))
        .map(field -> new Part(field.getName(), codec.values.ofField(field).name(), 1));
    return new TypeLayout(number, kind, name, result, since,
        Stream.concat(parts.stream().filter(part -> part.since <= active), extensions).toList());
  }

  private static int since(AnnotatedElement element) {
    return Math.max(1, RecordSerializer.since(element));
  }

  static String name(AnnotatedElement element, String present) {
    Optional<String> first =
        Optional.ofNullable(element.getAnnotation(Renamed.class)).map(Renamed::from);
    if (first.filter(name -> !name.matches("\\p{javaJavaIdentifierPart}+")).isPresent()) {
      throw new IllegalArgumentException(
          present + " is renamed from '" + first.get() + "', which is no name in Java");
    }
    return first.orElse(present);
  }

  private static String kind(Class<?> type, Class<?> state) {
    StringJoiner roles = new StringJoiner("+").setEmptyValue(type.isRecord() ? "record" : "value");
    if (type.isEnum()) {
      roles.add("enum");
    }
    if (type == state) {
      roles.add("state");
    }
    if (Command.class.isAssignableFrom(type)) {
      roles.add("command");
    }
    if (Query.class.isAssignableFrom(type)) {
      roles.add("query");
    }
    return roles.toString();
  }

  /** The numbers of the records and enums that the name of a type has. */
  public static List<Integer> numbersIn(String type) {
    return NUMBERS.matcher(type).results().flatMap(found -> Stream.of(found.group(1).split(",")))
        .filter(number -> !number.isEmpty()).map(Integer::valueOf).toList();
  }

  /** Whether this is the state or a command. */
  public boolean changesOrIsState() {
    return kind.contains("state") || kind.contains("command");
  }

  public boolean isQuery() {
    return kind.contains("query");
  }

  /** The types of the fields that {@code version} has. */
  public List<String> fields(int version) {
    return parts.stream().filter(part -> part.since() <= version).map(Part::type).toList();
  }

  /** These, and the type of the result. */
  public List<String> uses(int version) {
    return Stream.concat(Stream.of(result), fields(version).stream()).toList();
  }

  /** The field or constant at that position, if {@code version} has it. */
  public Optional<Part> part(int position, int version) {
    return position >= 0 && position < parts.size() && parts.get(position).since() <= version
        ? Optional.of(parts.get(position)) : Optional.empty();
  }

  /** The position of the field or constant with that name; -1 if there is none. */
  public int position(String part) {
    return parts.stream().map(Part::name).toList().indexOf(part);
  }
}
