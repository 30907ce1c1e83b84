package io.synod.runtime.config;

/**
 * The source of a value.
 *
 * @param where the name of a built-in variant, the file and line, or the name of the environment
 *     variable; empty for defaults and overrides
 */
public record Origin(Kind kind, String where) {
  /** No source gives a value: the default applies. */
  public static final Origin DEFAULT = new Origin(Kind.DEFAULT, "");

  /** The kinds of sources, in increasing precedence. */
  public enum Kind {
    /** The default of the setting. */
    DEFAULT,
    /** The defaults of the variant that {@code synod.variant} names. */
    VARIANT,
    /** A configuration file. */
    FILE,
    /** An environment variable. */
    ENVIRONMENT,
    /** {@code -D key=value}, or set by the program. */
    OVERRIDE
  }

  @Override
  public String toString() {
    return switch (kind) {
      case DEFAULT -> "default";
      case VARIANT -> "variant " + where;
      case FILE -> where;
      case ENVIRONMENT -> "environment " + where;
      case OVERRIDE -> "-D";
    };
  }
}
