package io.synod.runtime.config;

import io.synod.runtime.config.file.FileEntries;
import io.synod.runtime.config.text.SafeText;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.function.Function;

/**
 * Replaces {@code ${another.key}}, {@code ${env:NAME}}, {@code ${NAME}} and {@code ${sys:name}} by
 * their values, and uses the default in {@code ${…:-default}} if there is none. Two dollars before
 * the brace stand for one, and begin no reference. Used for one text.
 */
public final class Interpolation {
  public static final int MAX_LENGTH = 1 << 16;
  public static final String TOO_LONG = "too long: a value may have at most " + MAX_LENGTH
      + " characters";
  private static final int MAX_REFERENCES = 1_000;

  private final Map<String, String> environment;
  private final Function<String, String> keys;
  private final Deque<String> open = new ArrayDeque<>();
  private final StringBuilder filled = new StringBuilder();
  private int references;

  private Interpolation(Map<String, String> environment, Function<String, String> keys) {
    this.environment = environment;
    this.keys = keys;
  }

  /** A reference has no value. The message names it, so it may be a part of a secret. */
  static final class UnknownReferenceException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    UnknownReferenceException(String name) {
      super("refers to ${" + name + "}, which is not known; set it or give a default as in ${"
          + name + ":-value}");
    }
  }

  /**
   * The text with its references replaced.
   *
   * @param keys the text of a key; null if there is no such key
   * @throws IllegalArgumentException if a reference has no value, or the result is too long
   */
  public static String fill(
      String text, Map<String, String> environment, Function<String, String> keys) {
    Interpolation interpolation = new Interpolation(environment, keys);
    interpolation.append(text);
    return interpolation.filled.toString();
  }

  /** The text that {@link #fill} turns into this one. */
  public static String escaped(String text) {
    return text.replace("${", "$${");
  }

  private void append(String text) {
    int done = 0;
    for (int start = text.indexOf("${"); start >= 0; start = text.indexOf("${", done)) {
      if (start > done && text.charAt(start - 1) == '$') {
        appendAsItIs(text.substring(done, start) + "{");
        done = start + 2;
        continue;
      }
      int end = end(text, start);
      if (end < 0) {
        break;
      }
      appendAsItIs(text.substring(done, start));
      appendReference(text.substring(start + 2, end));
      done = end + 1;
    }
    appendAsItIs(text.substring(done));
  }

  /** The brace that closes a reference, whose default may have references too; or -1. */
  private static int end(String text, int start) {
    int depth = 0;
    for (int i = start; i < text.length(); i++) {
      if (text.startsWith("${", i)) {
        depth++;
      } else if (text.charAt(i) == '}' && --depth == 0) {
        return i;
      }
    }
    return text.indexOf('}', start);
  }

  private void appendReference(String reference) {
    int split = reference.indexOf(":-");
    String name = split < 0 ? reference : reference.substring(0, split);
    if (open.contains(name)) {
      throw new IllegalArgumentException("refers to itself");
    } else if (++references > MAX_REFERENCES || open.size() == FileEntries.MAX_DEPTH) {
      throw new IllegalArgumentException("too many references: a value may need at most "
          + MAX_REFERENCES + ", and " + FileEntries.MAX_DEPTH + " within each other");
    }
    open.push(name);
    String ofKey = keys.apply(name);
    String outside = outside(name, split >= 0);
    if (ofKey != null) {
      append(ofKey);
    } else if (outside != null) {
      appendFromOutside(outside);
    } else if (split >= 0) {
      append(reference.substring(split + 2));
    } else {
      throw new UnknownReferenceException(SafeText.value(name));
    }
    open.pop();
  }

  /** As in a shell, the default of a plain name also replaces an empty variable. */
  private String outside(String name, boolean hasDefault) {
    String rest = name.substring(name.indexOf(':') + 1);
    if (name.startsWith("env:")) {
      return environment.get(rest);
    } else if (name.startsWith("sys:")) {
      return rest.isEmpty() ? null : System.getProperty(rest);
    }
    String value = environment.get(name);
    return hasDefault && "".equals(value) ? null : value;
  }

  /** A variable may refer to keys; but a generated password may also look as if it did. */
  private void appendFromOutside(String value) {
    int length = filled.length();
    int depth = open.size();
    try {
      append(value);
    } catch (UnknownReferenceException e) {
      filled.setLength(length);
      while (open.size() > depth) {
        open.pop();
      }
      appendAsItIs(value);
    }
  }

  private void appendAsItIs(String text) {
    if (filled.length() + text.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(TOO_LONG);
    }
    filled.append(text);
  }
}
