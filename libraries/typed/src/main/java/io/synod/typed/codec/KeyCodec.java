package io.synod.typed.codec;

import java.io.ByteArrayOutputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;

/**
 * Writes the keys of a table so that their bytes sort as they do. No key is the beginning of
 * another, so the fields of a record just follow each other.
 */
record KeyCodec(
    BiConsumer<ByteArrayOutputStream, Object> writer, Function<ByteBuffer, Object> reader) {
  /** In a sequence, 0 is the end; a larger unit than this takes two more bytes. */
  private static final int WIDE = 0xff;

  /** Throws an {@link IllegalArgumentException} if a key cannot have this type. */
  static KeyCodec of(Type declared, ValueCodecs codecs) {
    Class<?> type = MethodType.methodType(ValueCodecs.raw(declared)).wrap().returnType();
    if (type.isEnum()) {
      Object[] constants = type.getEnumConstants();
      return number(type, Short.BYTES, key -> ((Enum<?>) key).ordinal(), n -> {
        if (n >= constants.length) {
          throw new Unknown.NeededException(Enums.constant(type, n));
        }
        return constants[(int) n];
      });
    }
    return type.isRecord() ? record(type, codecs) : switch (type.getTypeName()) {
      case "java.lang.Long" -> number(Long.class, Long.BYTES, n -> n, n -> n);
      case "java.lang.Integer" -> number(Integer.class, Integer.BYTES, n -> n, n -> (int) n);
      case "java.lang.Short" -> number(Short.class, Short.BYTES, n -> n, n -> (short) n);
      case "java.lang.Byte" -> number(Byte.class, 1, n -> n, n -> (byte) n);
      case "java.lang.Character" -> number(Character.class, Integer.BYTES, c -> c, n -> (char) n);
      case "java.lang.Boolean" -> number(Boolean.class, 1, b -> b ? 1 : 0, n -> n == 1);
      case "java.util.UUID" ->
          pair(UUID.class, UUID::getMostSignificantBits, UUID::getLeastSignificantBits, UUID::new);
      case "java.time.Instant" ->
          pair(Instant.class, Instant::getEpochSecond, Instant::getNano, Instant::ofEpochSecond);
      case "java.time.Duration" ->
          pair(Duration.class, Duration::getSeconds, Duration::getNano, Duration::ofSeconds);
      case "java.time.LocalDate" ->
          number(LocalDate.class, Long.BYTES, LocalDate::toEpochDay, LocalDate::ofEpochDay);
      case "java.time.LocalTime" ->
          number(LocalTime.class, Long.BYTES, LocalTime::toNanoOfDay, LocalTime::ofNanoOfDay);
      case "java.time.LocalDateTime" -> pair(LocalDateTime.class,
          time -> time.toLocalDate().toEpochDay(), time -> time.toLocalTime().toNanoOfDay(),
          (day, nanos) -> LocalDate.ofEpochDay(day).atTime(LocalTime.ofNanoOfDay(nanos)));
      case "java.time.YearMonth" -> pair(YearMonth.class, YearMonth::getYear,
          YearMonth::getMonthValue,
          (year, month) -> YearMonth.of(year.intValue(), month.intValue()));
      case "java.lang.String" ->
          new KeyCodec((out, key) -> writeText(out, (String) key), KeyCodec::readText);
      case "byte[]" -> new KeyCodec(
          (out, key) -> writeText(out, new String((byte[]) key, StandardCharsets.ISO_8859_1)),
          in -> readText(in).getBytes(StandardCharsets.ISO_8859_1));
      default -> throw new IllegalArgumentException(type.getSimpleName() + " cannot be the key of a"
          + " table: use a String, a whole number, a UUID, an enum, or a record of these");
    };
  }

  private static <T> KeyCodec number(
      Class<T> type, int bytes, ToLongFunction<T> toNumber, LongFunction<Object> toKey) {
    return new KeyCodec((out, key) -> writeNumber(out, bytes, toNumber.applyAsLong(type.cast(key))),
        in -> toKey.apply(readNumber(in, bytes)));
  }

  private static <T> KeyCodec pair(Class<T> type, ToLongFunction<T> first, ToLongFunction<T> second,
      BiFunction<Long, Long, T> toKey) {
    return new KeyCodec((out, key) -> {
      writeNumber(out, Long.BYTES, first.applyAsLong(type.cast(key)));
      writeNumber(out, Long.BYTES, second.applyAsLong(type.cast(key)));
    }, in -> toKey.apply(readNumber(in, Long.BYTES), readNumber(in, Long.BYTES)));
  }

  /** Big-endian with the sign inverted, so that negative numbers come first. */
  private static void writeNumber(ByteArrayOutputStream out, int bytes, long number) {
    long unsigned = number ^ 1L << bytes * Byte.SIZE - 1;
    for (int i = bytes - 1; i >= 0; i--) {
      out.write((int) (unsigned >> i * Byte.SIZE));
    }
  }

  private static long readNumber(ByteBuffer in, int bytes) {
    long number = in.get() ^ Byte.MIN_VALUE;
    for (int i = 1; i < bytes; i++) {
      number = number << Byte.SIZE | Byte.toUnsignedLong(in.get());
    }
    return number;
  }

  private static void writeText(ByteArrayOutputStream out, String text) {
    ByteBuffer bytes = ByteBuffer.allocate(3 * text.length() + 1); // each write to out takes a lock
    for (int i = 0; i < text.length(); i++) {
      char unit = text.charAt(i);
      bytes.put((byte) Math.min(unit + 1, WIDE));
      if (unit + 1 >= WIDE) {
        bytes.putChar(unit);
      }
    }
    bytes.put((byte) 0);
    out.write(bytes.array(), 0, bytes.position());
  }

  private static String readText(ByteBuffer in) {
    StringBuilder text = new StringBuilder();
    for (int next = in.get() & WIDE; next != 0; next = in.get() & WIDE) {
      text.append(next == WIDE ? in.getChar() : (char) (next - 1));
    }
    return text.toString();
  }

  private static KeyCodec record(Class<?> type, ValueCodecs codecs) {
    List<RecordComponent> fields = List.of(type.getRecordComponents());
    if (fields.stream().anyMatch(field -> RecordSerializer.since(field) > 1)) {
      throw new IllegalArgumentException(
          type.getSimpleName() + " is the key of a table, and cannot get more fields");
    }
    List<KeyCodec> parts = fields.stream().map(one -> of(one.getGenericType(), codecs)).toList();
    RecordSerializer record = new RecordSerializer(type, codecs);
    return new KeyCodec((out, key) -> {
      for (int i = 0; i < parts.size(); i++) {
        parts.get(i).writer.accept(out, record.fields().get(i).answer(key));
      }
    }, in -> record.create(parts.stream().map(part -> part.reader.apply(in)).toArray()));
  }
}
