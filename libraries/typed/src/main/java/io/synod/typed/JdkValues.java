package io.synod.typed;

import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.serializers.TimeSerializers;
import java.math.BigInteger;
import java.net.URI;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The JDK's value types that have no number in Kryo. Kryo's serializers write those of a fixed
 * size. For texts it would allocate whatever length the bytes claim.
 */
final class JdkValues {
  /** {@link Undeclared} stores the positions, so new ones come last. */
  private final Map<Class<?>, ValueCodec> codecs = new LinkedHashMap<>();

  private JdkValues() {
    byKryo(LocalDate.class, new TimeSerializers.LocalDateSerializer());
    byKryo(LocalTime.class, new TimeSerializers.LocalTimeSerializer());
    byKryo(LocalDateTime.class, new TimeSerializers.LocalDateTimeSerializer());
    byKryo(OffsetTime.class, new TimeSerializers.OffsetTimeSerializer());
    byKryo(OffsetDateTime.class, new TimeSerializers.OffsetDateTimeSerializer());
    byKryo(ZoneOffset.class, new TimeSerializers.ZoneOffsetSerializer());
    byKryo(Year.class, new TimeSerializers.YearSerializer());
    byKryo(YearMonth.class, new TimeSerializers.YearMonthSerializer());
    byKryo(MonthDay.class, new TimeSerializers.MonthDaySerializer());
    byKryo(Period.class, new TimeSerializers.PeriodSerializer());
    byText(ZoneId.class, ZoneId::getId, ZoneId::of);
    // Kryo leaves out the offset, which tells the two hours at the end of summer time apart.
    byText(ZonedDateTime.class, ZonedDateTime::toString, ZonedDateTime::parse);
    byText(URI.class, URI::toString, URI::create);
    byText(Locale.class, JdkValues::tagOf, Locale::forLanguageTag);
    byText(Currency.class, Currency::getCurrencyCode, Currency::getInstance);
    add(BigInteger.class, BigInteger.ZERO, (out, number) -> out.block(number.toByteArray()), in -> {
      BigInteger number = new BigInteger(in.block()); // valueOf has constants for small ones
      return number.bitLength() < Byte.SIZE ? BigInteger.valueOf(number.longValue()) : number;
    });
    add(OptionalInt.class, OptionalInt.empty(), (out, number) -> {
      out.writeBoolean(number.isPresent());
      number.ifPresent(out::writeInt);
    }, in -> in.readBoolean() ? OptionalInt.of(in.readInt()) : OptionalInt.empty());
    add(OptionalLong.class, OptionalLong.empty(), (out, number) -> {
      out.writeBoolean(number.isPresent());
      number.ifPresent(out::writeLong);
    }, in -> in.readBoolean() ? OptionalLong.of(in.readLong()) : OptionalLong.empty());
    add(OptionalDouble.class, OptionalDouble.empty(), (out, number) -> {
      out.writeBoolean(number.isPresent());
      number.ifPresent(out::writeDouble);
    }, in -> in.readBoolean() ? OptionalDouble.of(in.readDouble()) : OptionalDouble.empty());
    sharing(LocalDateTime.class, JdkValues::shared);
    sharing(OffsetTime.class, (in, at) -> OffsetTime.of(in.part(at.toLocalTime()), at.getOffset()));
    sharing(OffsetDateTime.class,
        (in, at) -> OffsetDateTime.of(shared(in, at.toLocalDateTime()), at.getOffset()));
    sharing(ZoneId.class, Decoder::part);
    sharing(ZonedDateTime.class, (in, at) -> ZonedDateTime.ofLocal(
        shared(in, at.toLocalDateTime()), in.part(at.getZone()), at.getOffset()));
    sharing(URI.class, JdkValues::shared);
  }

  /** Always in the same order. They have no state, so all threads may use them. */
  static Map<Class<?>, ValueCodec> codecs() {
    return Collections.unmodifiableMap(new JdkValues().codecs);
  }

  /** These serializers do not use the Kryo that they get. */
  private <T> void byKryo(Class<T> type, Serializer<T> serializer) {
    add(type, null, (out, value) -> serializer.write(null, out, value),
        in -> serializer.read(null, in, type));
  }

  /** Another JDK may lack a zone or a currency, so a failure may be that of one replica only. */
  private <T> void byText(Class<T> type, Function<T, String> text, Function<String, T> parser) {
    add(type, null, (out, value) -> out.text(text.apply(value)), in -> {
      String written = in.text();
      try {
        T value = parser.apply(written);
        Objects.requireNonNull(text.apply(value)); // a state must be able to store it
        return value;
      } catch (RuntimeException e) {
        throw new RefusedByApplicationException("the parser", type, e);
      }
    });
  }

  /**
   * Values that commands derive from one another share a day, a zone or a host. Without that, a
   * restored state would need several times the heap. Only snapshots come from a stream.
   */
  private <T> void sharing(Class<T> type, BiFunction<Decoder, T, T> rebuild) {
    ValueCodec plain = codecs.get(type);
    add(type, null, plain.writer()::accept, in -> {
      T value = type.cast(plain.reader().apply(in));
      return in.getInputStream() == null ? value : rebuild.apply(in, value);
    });
  }

  private static LocalDateTime shared(Decoder in, LocalDateTime at) {
    return LocalDateTime.of(in.part(at.toLocalDate()), in.part(at.toLocalTime()));
  }

  /** {@code equals} ignores the case of a host, and {@code resolve} may change a path. */
  private static URI shared(Decoder in, URI uri) {
    URI root = in.part(uri.resolve("/"));
    URI again = root.resolve(root.relativize(uri));
    return again.toString().equals(uri.toString())
        && Objects.equals(again.getRawAuthority(), uri.getRawAuthority()) ? again : uri;
  }

  private static String tagOf(Locale locale) {
    String tag = ((Locale) locale.clone()).toLanguageTag(); // or that of the state keeps the text
    if (!Locale.forLanguageTag(tag).equals(locale)) {
      throw new IllegalArgumentException(
          "the locale " + locale + " has no language tag: make it with Locale.forLanguageTag");
    }
    return tag;
  }

  private <T> void add(
      Class<T> type, T empty, BiConsumer<Encoder, T> writer, Function<Decoder, T> reader) {
    codecs.put(type, ValueCodec.scalar(type, empty, writer, reader));
  }
}
