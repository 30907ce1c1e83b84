package io.synod.security;

import java.util.regex.Pattern;

/** Keeps text from acting on the log or terminal that shows it. */
public final class PlainText {
  /** Control characters, line breaks, marks that turn the direction, and unusual blanks. */
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Z}&&[^ ]]");

  private PlainText() {}

  /** The text on one line. Invisible characters appear as their codes, such as {@code <U+001B>}. */
  public static String line(String text) {
    return INVISIBLE.matcher(text)
        .replaceAll(found -> "<" + code(found.group().codePointAt(0)) + ">");
  }

  /** The name of a character in Unicode's notation. */
  public static String code(int character) {
    return String.format("U+%04X", character);
  }
}
