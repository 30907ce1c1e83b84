package io.synod.integration.harness;

/** Paths in commands of the shell. They may contain blanks. */
public final class ShellWords {
  private ShellWords() {}

  /** The text of this value as one word. */
  public static String quoted(Object value) {
    return "'" + value.toString().replace("'", "'\\''") + "'";
  }

  /** The directory of the project as one word; a relative path may follow it. */
  public static String root() {
    return quoted(Examples.root());
  }
}
