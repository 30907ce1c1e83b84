package io.synod.typed;

import java.util.Arrays;
import java.util.function.Supplier;

/**
 * Notices whether a query reads its {@link Context}. Such an answer can change without a command on
 * its keys, so no lease protects it. It gets one more byte, which earlier clients do not read.
 */
final class ContextUse {
  /** A record has no place for this. It is set only during one call, so nodes share nothing. */
  private static final ThreadLocal<ContextUse> OF_QUERY = new ThreadLocal<>();

  private boolean used;

  private ContextUse() {}

  /** Runs a query, and returns its encoded answer, with the mark if it has read its context. */
  static byte[] marking(Supplier<byte[]> query) {
    ContextUse use = new ContextUse();
    OF_QUERY.set(use);
    try {
      byte[] answer = query.get();
      return use.used ? Arrays.copyOf(answer, answer.length + 1) : answer;
    } finally {
      OF_QUERY.remove();
    }
  }

  static void note() {
    ContextUse use = OF_QUERY.get();
    if (use != null) {
      use.used = true;
    }
  }

  /** Ignores the mark. No answer to a query is the beginning of another one. */
  static boolean isSameAnswer(byte[] one, byte[] other) {
    int length = Math.min(one.length, other.length);
    return Arrays.equals(one, 0, length, other, 0, length);
  }
}
