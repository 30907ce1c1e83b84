package io.synod.runtime.config.text;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the name of a key tells. The rules also hold for keys of plugins and of programs. */
public final class KeyNames {
  private static final String ADMIN = "synod.admin.";
  private static final String SECRET_WORD =
      "[.-](password|passphrase|token|secret|credentials|(secret|private|access|api)-key)";
  private static final Pattern SECRET = Pattern.compile(SECRET_WORD + "$");
  private static final Pattern UP_TO_SECRET = Pattern.compile(".*?" + SECRET_WORD + "(?!-file)");
  private static final Pattern PATH =
      Pattern.compile("\\.(data|keys|users)$|[.-](dir|directory|file|path)$");
  private static final Pattern NAME = Pattern.compile("[\\w\\p{L}$\\[\\].-]{0,100}");

  private KeyNames() {}

  /** Whether no message may repeat the value. */
  public static boolean isSecret(String key) {
    return SECRET.matcher(key).find();
  }

  /** Whether the value, if it is a text, names a file or a directory. */
  public static boolean isPath(String key) {
    return PATH.matcher(key).find();
  }

  /** Whether there are keys below this name. */
  public static boolean isSection(String name, Collection<String> known) {
    return known.stream().anyMatch(key -> key.startsWith(name + "."));
  }

  /** The known key that has this name below it, although it takes a value and no section. */
  public static Optional<String> valueAbove(String name, Collection<String> known) {
    return known.stream().filter(key -> name.startsWith(key + ".") && !isSection(key, known))
        .findFirst();
  }

  /** The part of a key that is no value, even if the separator between the two is wrong. */
  public static String shown(String key) {
    Matcher name = NAME.matcher(key);
    String shown = name.lookingAt() ? name.group() : "";
    Matcher secret = UP_TO_SECRET.matcher(shown);
    shown = secret.lookingAt() ? secret.group() : shown;
    return shown.length() == key.length() ? key : shown + "...";
  }

  /**
   * Says what is wrong with a key that is not known.
   *
   * @param maybeSecret whether the line may be a secret that has slipped from the line before
   */
  public static String unknown(String key, boolean maybeSecret, Collection<String> known) {
    Optional<String> above = valueAbove(key, known);
    if (above.isPresent()) {
      return above.get() + ": takes a value, but has keys below it: write a text or a list of"
          + " texts, and put a text with { or : in quotes";
    } else if (key.startsWith("//") || key.startsWith(";")) {
      return "unknown key; a comment begins with #";
    } else if (key.startsWith(ADMIN) && known.stream().noneMatch(one -> one.startsWith(ADMIN))) {
      return shown(key) + ": unknown key; for an admin port, add the dependency"
          + " io.synod:synod-admin";
    }
    String lower = key.toLowerCase(Locale.ROOT).replace('_', '.');
    String hint = known.contains("synod." + lower)
        ? "; did you mean synod." + lower + "?" : SpellingHints.hint(lower, known);
    if (maybeSecret && hint.isEmpty() && !lower.startsWith("synod.")) {
      return "unknown key: expected a key that begins with synod., and its value in the same line";
    }
    return shown(key) + ": unknown key" + (isSection(key, known)
        ? "; it is a section, and in YAML each key below it needs a colon and a blank" : hint);
  }
}
