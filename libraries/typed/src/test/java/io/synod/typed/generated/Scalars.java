package io.synod.typed.generated;

import io.synod.typed.generated.Application.JdkValues;
import io.synod.typed.generated.Application.Primitives;
import io.synod.typed.generated.Application.Token;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;

/** Draws values without parts. It uses only those methods of Random whose results are specified. */
record Scalars(Random random) {
  <T> T oneOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  /** Of any length in bytes. */
  long number() {
    return random.nextLong() >> random.nextInt(Long.SIZE);
  }

  /** Short ones recur. Snapshots treat those above 64 and 256 characters differently. */
  String text() {
    String word = oneOf(List.of("", "a", "Key", "k\u00e4se", "\u6771", "\ud83d\ude00"))
        + Integer.toString(random.nextInt(2000), Character.MAX_RADIX);
    return random.nextInt(20) == 0 ? word.repeat(random.nextInt(120)) : word;
  }

  Token token() {
    return new Token(text().getBytes(StandardCharsets.UTF_8));
  }

  BigDecimal decimal() {
    return new BigDecimal(integer(), random.nextInt(12) - 3);
  }

  /** Never one of the JDK's constants, which a restore may or may not make a shared value. */
  private BigInteger integer() {
    return BigInteger.valueOf(number() << Byte.SIZE | 100).pow(1 + random.nextInt(2));
  }

  private Primitives primitives() {
    return new Primitives(random.nextBoolean(), (byte) number(), (short) number(), (char) number(),
        (int) number(), number(), random.nextFloat(),
        oneOf(List.of(random.nextDouble(), -0.0, Double.NaN, Double.NEGATIVE_INFINITY)));
  }

  private JdkValues jdkValues() {
    Instant instant = Instant.ofEpochSecond(random.nextInt(), random.nextInt(1_000_000_000));
    OffsetDateTime time = instant.atOffset(ZoneOffset.ofTotalSeconds(900 * random.nextInt(48)));
    boolean present = random.nextBoolean();
    // The rules of other zones, and with them the offsets, change with the JDK.
    ZoneId fixed = ZoneId.of(oneOf(List.of("UTC", "Etc/GMT+5", "+02:30")));
    ZoneId cached = time.getOffset(); // a restore may or may not share equal regions
    return new JdkValues(text(), decimal(), integer(), new UUID(number(), number()),
        URI.create("urn:item:" + number()), Locale.forLanguageTag(oneOf(List.of("de-CH", "ja"))),
        Currency.getInstance(oneOf(List.of("EUR", "JPY"))), Duration.ofNanos(number()), instant,
        time.toLocalDate(), time.toLocalTime(), time.toLocalDateTime(), time.toOffsetTime(), time,
        time.getOffset(), Year.from(time), YearMonth.from(time), MonthDay.from(time),
        Period.of(random.nextInt(9), -random.nextInt(20), random.nextInt(400)),
        cached, instant.atZone(fixed),
        present ? OptionalInt.of((int) number()) : OptionalInt.empty(),
        present ? OptionalLong.empty() : OptionalLong.of(number()),
        present ? OptionalDouble.of(random.nextDouble()) : OptionalDouble.empty());
  }

  /** One that a generic field can hold at every level. */
  Object numbered() {
    Primitives all = primitives();
    return switch (random.nextInt(6)) {
      case 0 -> oneOf(List.of(all, all.flag(), all.tiny(), all.small(), all.letter(), all.number(),
          all.large(), all.rough(), all.exact()));
      case 1 -> {
        JdkValues jdk = jdkValues();
        yield oneOf(List.of(jdk, jdk, jdk.decimal(), jdk.id(), jdk.duration(), jdk.instant()));
      }
      case 2 -> text().repeat(random.nextInt(3)).getBytes(StandardCharsets.UTF_8);
      case 3 -> token();
      default -> text();
    };
  }

  /** One that a generic field can hold from level 5 on. */
  Object unnumbered() {
    JdkValues jdk = jdkValues();
    return oneOf(List.of(jdk.integer(), jdk.uri(), jdk.locale(), jdk.currency(), jdk.date(),
        jdk.time(), jdk.dateTime(), jdk.offsetTime(), jdk.offsetDateTime(), jdk.offset(),
        jdk.year(), jdk.yearMonth(), jdk.monthDay(), jdk.period(), jdk.zone(), jdk.zoned(),
        jdk.someInt(), jdk.someLong(), jdk.someDouble()));
  }
}
