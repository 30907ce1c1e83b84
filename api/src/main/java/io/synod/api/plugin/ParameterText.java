package io.synod.api.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.format.DateTimeParseException;

/** The value of a key as a parameter of quorums. Logs store this text, so it never changes. */
final class ParameterText {
  /** A parameter cannot be empty. Quotes within a value are encoded. */
  private static final String EMPTY = "''";

  private ParameterText() {}

  /** Percent-encoded, because commas, blanks, + and @ have meanings in the names of quorums. */
  static String of(Object value) {
    String text = value.toString();
    return text.isEmpty() ? EMPTY : URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  static <T> Settings with(Settings settings, Setting<T> key, String parameter) {
    Object value;
    try {
      value = parse(key.type(),
          parameter.equals(EMPTY) ? "" : URLDecoder.decode(parameter.replace("+", "%2B"), UTF_8));
    } catch (IllegalArgumentException | DateTimeParseException e) {
      throw new IllegalArgumentException(key.key() + "=" + parameter + " is no valid parameter:"
          + " expected " + key.range() + ". Write numbers without a unit, durations like PT2S, and"
          + " % as %25", e);
    }
    return settings.with(key, key.type().cast(value));
  }

  private static Object parse(Class<?> type, String text) {
    if (type == Integer.class) {
      return Integer.valueOf(text);
    } else if (type == Long.class) {
      return Long.valueOf(text);
    } else if (type == Duration.class) {
      return Duration.parse(text);
    } else if (type == Boolean.class && text.matches("true|false")) {
      return Boolean.valueOf(text);
    } else if (type == String.class) {
      return text;
    }
    throw new IllegalArgumentException("not a " + type.getSimpleName());
  }
}
