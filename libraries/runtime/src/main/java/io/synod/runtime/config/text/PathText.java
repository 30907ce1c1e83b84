package io.synod.runtime.config.text;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the name of a file or directory as a shell would. */
public final class PathText {
  /** {@code $NAME} and {@code %NAME%}. */
  public static final Pattern VARIABLE = Pattern.compile("\\$([A-Za-z_]\\w*)|%([A-Za-z_]\\w+)%");
  private static final int MAX_NAME_BYTES = 255;
  private static final int MAX_BYTES = 4_000;

  private PathText() {}

  /**
   * The path with {@code ~} and variables replaced.
   *
   * @throws IllegalArgumentException if no file can have this name
   */
  public static String expand(String text, Map<String, String> environment) {
    String expanded = withHome(VARIABLE.matcher(text).replaceAll(
        found -> Matcher.quoteReplacement(variable(text, found, environment))), environment);
    check(expanded);
    return expanded;
  }

  public static String name(MatchResult variable) {
    return variable.group(1) != null ? variable.group(1) : variable.group(2);
  }

  /** Within a name, a dollar that begins no known variable is only a character. */
  private static String variable(String text, MatchResult found, Map<String, String> environment) {
    String value = environment.getOrDefault(name(found), "");
    if (value.isEmpty() && (found.start() == 0 || text.charAt(found.start() - 1) == '/')) {
      throw new IllegalArgumentException("the environment variable " + name(found) + " is not set;"
          + " set it or give a default as in ${env:" + name(found) + ":-value}");
    }
    return value.isEmpty() ? found.group() : value;
  }

  private static String withHome(String text, Map<String, String> environment) {
    if (!text.startsWith("~")) {
      return text;
    }
    if (!text.equals("~") && !text.startsWith("~/") && !text.startsWith("~" + File.separator)) {
      throw new IllegalArgumentException("only ~/ stands for a home directory; write the whole"
          + " path, or ./~ for a name that begins with ~");
    }
    String home = environment.getOrDefault("HOME", "");
    home = home.isEmpty() ? System.getProperty("user.home", "?") : home;
    if (home.equals("?")) {
      throw new IllegalArgumentException("this user has no home directory; write the whole path");
    }
    return home + text.substring(1);
  }

  private static void check(String text) {
    try {
      for (Path name : Path.of(text)) {
        if (bytes(name.toString()) > MAX_NAME_BYTES || bytes(text) > MAX_BYTES) {
          throw new IllegalArgumentException("too long: a path may have at most " + MAX_BYTES
              + " bytes, and each name in it " + MAX_NAME_BYTES);
        }
      }
    } catch (InvalidPathException e) {
      throw new IllegalArgumentException(text.chars().allMatch(c -> c < 128)
          ? "is no path: " + e.getReason()
          : "the locale of this process allows only ASCII in names of files; start it with"
              + " LC_ALL=C.UTF-8, or choose another name", e);
    }
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }
}
