package io.synod.security;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.stream.Stream;

/** Stands in for an exception in a stack trace, with its class and message as {@link PlainText}. */
public final class PlainFailure extends Exception {
  private static final long serialVersionUID = 1L;

  private PlainFailure(Throwable original, Set<Throwable> seen) {
    super(PlainText.line(original.toString()));
    setStackTrace(original.getStackTrace());
    Throwable cause = original.getCause();
    if (cause != null && seen.add(cause)) {
      initCause(new PlainFailure(cause, seen));
    }
    for (Throwable suppressed : original.getSuppressed()) {
      if (seen.add(suppressed)) {
        addSuppressed(new PlainFailure(suppressed, seen));
      }
    }
  }

  /** The exception itself if its whole stack trace is plain text already; otherwise a copy. */
  public static Throwable of(Throwable failure) {
    return isPlain(failure, setOf(failure)) ? failure : new PlainFailure(failure, setOf(failure));
  }

  /** Causes may form a circle. */
  private static Set<Throwable> setOf(Throwable first) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    seen.add(first);
    return seen;
  }

  private static boolean isPlain(Throwable failure, Set<Throwable> seen) {
    String text = failure + " " + failure.getMessage(); // loggers print the one or the other
    return PlainText.line(text).equals(text)
        && Stream.concat(Stream.ofNullable(failure.getCause()), Stream.of(failure.getSuppressed()))
            .filter(seen::add).allMatch(inner -> isPlain(inner, seen));
  }

  @Override
  public String toString() {
    return getMessage();
  }
}
