package io.synod.integration;

/** Paths in commands of the shell. They may contain blanks. */
final class ShellWords {
  private ShellWords() {}

  /** The text of this value as one word. */
  static String quoted(Object value) {
    return "'" + value.toString().replace("'", "'\\''") + "'";
  }

  /** The directory of the project as one word; a relative path may follow it. */
  static String root() {
    return quoted(Examples.root());
  }
}
