package io.synod.runtime.config.text;

import io.synod.security.PlainText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes what a user has written fit for a message: without secrets, on one line, and short. */
public final class SafeText {
  private static final int MAX_VALUE = 300;
  private static final int MAX_MESSAGE = 1_500;
  private static final int MAX_TOGETHER = 12_000;
  private static final Pattern SECRET_FOLLOWS = Pattern.compile(
      "(?i)(password|pwd|passphrase|token|secret|credentials|-key)[\"']?\\s{0,20}[=:]");
  private static final Pattern SECRET_IN_ADDRESS = Pattern.compile(
      "(?i)((?:password|pwd|token|secret)=)[^;&\\s]+|(://[^/@:\\s]{0,100}:)[^/\\s]{1,300}(?=@)");

  private SafeText() {}

  /** Whether a text has a secret in it, as the address of a database may. */
  public static boolean hasSecret(String text) {
    return SECRET_FOLLOWS.matcher(text).find();
  }

  /** A value up to the first secret in it. Nothing tells for sure where that would end. */
  public static String value(String text) {
    Matcher secret = SECRET_FOLLOWS.matcher(text);
    return cut(secret.find() ? text.substring(0, secret.end()) + "***" : text, MAX_VALUE);
  }

  /** The last step for all errors and warnings, also for those that plugins have worded. */
  public static List<String> messages(List<String> messages) {
    List<String> safe = new ArrayList<>();
    int length = 0;
    for (String message : messages) {
      if (length > MAX_TOGETHER) {
        safe.add("and " + (messages.size() - safe.size()) + " more");
        break;
      }
      String hidden = SECRET_IN_ADDRESS.matcher(message).replaceAll("$1$2***");
      String line = cut(PlainText.line(hidden), MAX_MESSAGE);
      safe.add(line);
      length += line.length();
    }
    return safe;
  }

  private static String cut(String text, int most) {
    return text.length() <= most ? text : text.substring(0, most) + "...";
  }
}
