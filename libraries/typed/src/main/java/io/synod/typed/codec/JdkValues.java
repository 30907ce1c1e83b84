package io.synod.typed.codec;

import com.esotericsoftware.kryo.kryo5.Serializer;
import com.esotericsoftware.kryo.kryo5.serializers.TimeSerializers;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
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
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The codecs of the JDK's value types. They have no state, so all threads may use them. Kryo's
 * serializers write only those of a fixed size: for texts it allocates whatever the bytes claim.
 */
final class JdkValues {
  /** Their positions give them their numbers in Kryo. */
  static final Map<Class<?>, ValueCodec> NUMBERED = new JdkValues().numbered();
  /** {@link Undeclared} stores the positions, so new ones come last. */
  static final Map<Class<?>, ValueCodec> UNNUMBERED = new JdkValues().unnumbered();

  /** Decimal numbers with more digits would make a later addition slow. */
  private static final int MAX_SCALE = 1000;
  /** The scheme and the authority of a URI, if its path can be parsed without them. */
  private static final Pattern SITE = Pattern.compile("[a-z]+://[^/?#]+(?=/[^/])");

  private final Map<Class<?>, ValueCodec> codecs = new LinkedHashMap<>();

  private Map<Class<?>, ValueCodec> numbered() {
    add(Integer.class, 0, (out, v) -> out.writeVarInt(v, false), in -> in.readVarInt(false));
    add(Long.class, 0L, (out, v) -> out.writeVarLong(v, false), in -> in.readVarLong(false));
    add(String.class, "", Encoder::text, Decoder::text);
    add(Boolean.class, false, Encoder::writeBoolean, Decoder::readBoolean);
    add(Double.class, 0.0, Encoder::writeDouble, Decoder::readDouble);
    add(Float.class, 0f, Encoder::writeFloat, Decoder::readFloat);
    add(Byte.class, (byte) 0, Encoder::writeByte, Decoder::readByte);
    add(Short.class, (short) 0, (out, v) -> out.writeShort(v), Decoder::readShort);
    add(Character.class, '\0', Encoder::writeChar, Decoder::readChar);
    add(byte[].class, new byte[0], Encoder::array, Decoder::array);
    add(BigDecimal.class, BigDecimal.ZERO, JdkValues::writeDecimal, JdkValues::readDecimal);
    add(Duration.class, Duration.ZERO, (out, v) -> writeTime(out, v.getSeconds(), v.getNano()),
        in -> Duration.ofSeconds(in.readVarLong(false), in.readVarInt(true)));
    add(Instant.class, null, (out, v) -> writeTime(out, v.getEpochSecond(), v.getNano()),
        in -> Instant.ofEpochSecond(in.readVarLong(false), in.readVarInt(true)));
    add(UUID.class, null, (out, v) -> {
      out.writeLong(v.getMostSignificantBits());
      out.writeLong(v.getLeastSignificantBits());
    }, in -> new UUID(in.readLong(), in.readLong()));
    return Collections.unmodifiableMap(codecs);
  }

  private Map<Class<?>, ValueCodec> unnumbered() {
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
    byText(ZoneId.class, ZoneId::getId, (in, id) -> ZoneId.of(id));
    // Kryo leaves out the offset, which tells the two hours at the end of summer time apart.
    byText(ZonedDateTime.class, ZonedDateTime::toString, (in, text) -> {
      int zone = text.indexOf('['); // a restore parses each zone once
      return in.getInputStream() == null || zone < 0 ? ZonedDateTime.parse(text)
          : OffsetDateTime.parse(text.substring(0, zone)).atZoneSameInstant(
              in.part(text.substring(zone + 1, text.length() - 1), ZoneId::of));
    });
    byText(URI.class, URI::toString, JdkValues::parseUri);
    byText(Locale.class, JdkValues::tagOf, (in, tag) -> Locale.forLanguageTag(tag));
    byText(Currency.class, Currency::getCurrencyCode, (in, code) -> Currency.getInstance(code));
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
    sharing(ZoneId.class, (in, zone) -> in.part(zone.getId(), id -> zone));
    sharing(ZonedDateTime.class, (in, at) -> ZonedDateTime.ofLocal(
        shared(in, at.toLocalDateTime()), at.getZone(), at.getOffset()));
    return Collections.unmodifiableMap(codecs);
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

  /** These serializers do not use the Kryo that they get. */
  private <T> void byKryo(Class<T> type, Serializer<T> serializer) {
    add(type, null, (out, value) -> serializer.write(null, out, value),
        in -> serializer.read(null, in, type));
  }

  /** Another JDK may lack a zone or a currency, so a failure may be that of one replica only. */
  private <T> void byText(
      Class<T> type, Function<T, String> text, BiFunction<Decoder, String, T> parser) {
    add(type, null, (out, value) -> out.text(text.apply(value)), in -> {
      String written = in.text();
      try {
        T value = parser.apply(in, written);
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

  /** Shares the scheme and the host in a snapshot. {@code resolve} may respell a port. */
  private static URI parseUri(Decoder in, String text) {
    Matcher site = SITE.matcher(text);
    if (in.getInputStream() == null || !site.lookingAt()) {
      return URI.create(text);
    }
    URI uri = in.part(site.group(), URI::create).resolve(text.substring(site.end()));
    return uri.toString().equals(text) ? uri : URI.create(text);
  }

  private static String tagOf(Locale locale) {
    String tag = ((Locale) locale.clone()).toLanguageTag(); // or the original caches the text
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
