package io.synod.runtime.config.text;

import io.synod.api.plugin.Setting;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the text of a value to a value of the setting's type, and back. */
public final class SettingText {
  private static final String NUMBER = "\\+?(\\d{1,30}(?:\\.\\d{1,30})?|\\.\\d{1,30})";
  private static final Pattern WHOLE =
      Pattern.compile("[+-]?\\d{1,30}(\\.0|(\\.\\d{1,30})?[eE]\\+?\\d{1,2})?");
  private static final Pattern HEXADECIMAL = Pattern.compile("0[xX]\\p{XDigit}{1,16}");
  private static final Pattern SIZE = Pattern.compile("(?i)" + NUMBER
      + "\\h*([kmgtp]i?(?:b|bytes?)?|(?:kilo|mega|giga|tera|kibi|mebi|gibi|tebi)bytes?)");
  private static final Pattern TIME = Pattern.compile(NUMBER + "\\h*(\\p{L}+)\\h*");
  private static final String EXPECTED_DURATION =
      "expected a duration with its unit us, ms, s, m, h or d, such as 150ms";
  private static final long K = 1L << 10;

  private SettingText() {}

  /**
   * The value, without a check of its range. The message of the exception says what was expected.
   */
  public static <T> T parse(Setting<T> setting, String text) {
    Class<T> type = setting.type();
    Object value;
    if (type == String.class) {
      value = text;
    } else if (type == Integer.class) {
      value = integer(text);
    } else if (type == Long.class) {
      value = bytes(text);
    } else if (type == Duration.class) {
      value = duration(text);
    } else if (type == Boolean.class) {
      value = flag(text);
    } else {
      throw new IllegalStateException(setting.key() + " has the unknown type " + type);
    }
    return type.cast(value);
  }

  /** The value as {@link #parse} would read it. */
  public static String show(Object value) {
    if (value instanceof Duration d) {
      return show(d);
    }
    if (value instanceof Long bytes) {
      return bytes > 0 && bytes % (K * K) == 0 ? bytes / (K * K) + "M"
          : bytes > 0 && bytes % K == 0 ? bytes / K + "K" : bytes.toString();
    }
    return String.valueOf(value);
  }

  private static String show(Duration d) {
    if (d.toNanosPart() % 1_000_000 != 0) {
      return d.toNanos() % 1_000 != 0 ? d.toNanos() + "ns" : d.toNanos() / 1_000 + "us";
    }
    return d.toMillisPart() != 0 ? d.toMillis() + "ms" : d.toSeconds() + "s";
  }

  private static Integer integer(String text) {
    BigDecimal number = wholeNumber(text)
        .orElseThrow(() -> new IllegalArgumentException("expected a whole number"));
    if (number.toBigInteger().bitLength() >= Integer.SIZE) {
      throw new IllegalArgumentException("too large");
    }
    return number.intValue();
  }

  /** Not 1,000 and 1.000, which are a thousand in some countries and one in others. */
  private static Optional<BigDecimal> wholeNumber(String text) {
    String plain = withoutUnderscores(text);
    if (HEXADECIMAL.matcher(plain).matches()) {
      return Optional.of(new BigDecimal(new BigInteger(plain.substring(2), 16)));
    }
    return Optional.of(plain).filter(WHOLE.asMatchPredicate()).map(BigDecimal::new)
        .filter(number -> number.stripTrailingZeros().scale() <= 0);
  }

  private static Boolean flag(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "yes", "y", "on", "1", "enabled" -> true;
      case "false", "no", "n", "off", "0", "disabled" -> false;
      default -> throw new IllegalArgumentException("expected true or false");
    };
  }

  private static Long bytes(String text) {
    Matcher parts = SIZE.matcher(withoutUnderscores(text));
    Optional<BigDecimal> bytes = wholeNumber(text)
        .or(() -> wholeNumber(text.replaceFirst("(?i)\\h{0,20}b(ytes?)?$", "")));
    if (bytes.isEmpty() && parts.matches()) {
      int power = 1 + "kmgtp".indexOf(Character.toLowerCase(parts.group(2).charAt(0)));
      bytes = Optional.of(new BigDecimal(parts.group(1)).multiply(new BigDecimal(K).pow(power)));
    }
    return asLong(bytes.orElseThrow(() -> new IllegalArgumentException(
        "expected a number of bytes, with an optional K, M, G or T, such as 64M or 1.5G")));
  }

  /** A time with its unit, such as {@code 30s}. */
  public static Duration duration(String text) {
    String plain = withoutUnderscores(text).toLowerCase(Locale.ROOT);
    if (plain.equals("0")) {
      return Duration.ZERO;
    }
    try {
      return plain.startsWith("p") ? Duration.ofNanos(Duration.parse(plain).toNanos()) : sum(plain);
    } catch (DateTimeParseException | ArithmeticException e) {
      throw new IllegalArgumentException(EXPECTED_DURATION, e);
    }
  }

  /** One or more numbers with their units, such as 1h30m. */
  private static Duration sum(String text) {
    Matcher part = TIME.matcher(text);
    BigDecimal nanos = BigDecimal.ZERO;
    do {
      if (!part.lookingAt()) {
        throw new IllegalArgumentException(EXPECTED_DURATION);
      }
      nanos = nanos.add(new BigDecimal(part.group(1))
          .multiply(new BigDecimal(timeUnit(part.group(2)).getDuration().toNanos())));
      part.region(part.end(), text.length());
    } while (part.regionStart() < text.length());
    return Duration.ofNanos(asLong(nanos));
  }

  private static ChronoUnit timeUnit(String unit) {
    return switch (unit.length() > 2 ? unit.replaceFirst("s$", "") : unit) {
      case "ns", "nano", "nanosecond" -> ChronoUnit.NANOS;
      case "us", "\u00b5s", "\u03bcs", "usec", "micro", "microsecond" -> ChronoUnit.MICROS;
      case "ms", "msec", "milli", "millisecond" -> ChronoUnit.MILLIS;
      case "s", "sec", "second" -> ChronoUnit.SECONDS;
      case "m", "min", "minute" -> ChronoUnit.MINUTES;
      case "h", "hr", "hour" -> ChronoUnit.HOURS;
      case "d", "day" -> ChronoUnit.DAYS;
      case "w", "week" -> ChronoUnit.WEEKS;
      default -> throw new IllegalArgumentException(EXPECTED_DURATION);
    };
  }

  private static String withoutUnderscores(String text) {
    return text.replaceAll("(?<=\\d)_(?=\\d)", "");
  }

  /** Drops fractions of a byte or of a nanosecond. */
  private static long asLong(BigDecimal number) {
    if (number.toBigInteger().bitLength() >= Long.SIZE) {
      throw new IllegalArgumentException("too large");
    }
    return number.longValue();
  }
}
