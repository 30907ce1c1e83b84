package io.synod.server.kv;

/**
 * A pattern as in Redis: {@code *}, {@code ?}, {@code [abc]}, {@code [^a-z]}, and a backslash
 * before a literal character. A match takes at most pattern length times text length steps. One
 * object has a limited number of steps for all texts together, so that no pattern keeps the node
 * busy for long.
 */
public final class Glob {
  private static final long MAX_STEPS = 1L << 26;

  private final byte[] pattern;
  private long steps;

  /** Uses the array without copying it. */
  public Glob(byte[] pattern) {
    this.pattern = pattern;
  }

  /** Matches every text. */
  static Glob any() {
    return new Glob(new byte[] {'*'});
  }

  /** The steps for all texts so far. */
  long steps() {
    return steps;
  }

  /** Whether no steps are left; then the results of {@link #matches} are meaningless. */
  boolean isExhausted() {
    return steps > MAX_STEPS;
  }

  /** Whether the whole text matches. After a mismatch, only the last star is tried again. */
  public boolean matches(byte[] text) {
    int p = 0;
    int t = 0;
    int star = -1;
    int starText = 0;
    while (t < text.length) {
      if (++steps > MAX_STEPS) {
        return false;
      } else if (p < pattern.length && pattern[p] == '*') {
        star = p++;
        starText = t;
        if (p == pattern.length) {
          return true;
        }
      } else if (p < pattern.length && matchesOne(p, text[t])) {
        p = after(p);
        t++;
      } else if (star >= 0) {
        p = star + 1;
        t = ++starText;
      } else {
        return false;
      }
    }
    while (p < pattern.length && pattern[p] == '*') {
      p++;
    }
    return p == pattern.length;
  }

  private boolean matchesOne(int p, byte c) {
    return switch (pattern[p]) {
      case '?' -> true;
      case '[' -> inClass(p, c);
      case '\\' -> p + 1 < pattern.length ? pattern[p + 1] == c : c == '\\';
      default -> pattern[p] == c;
    };
  }

  /** The position after the pattern element at {@code p}. */
  private int after(int p) {
    if (pattern[p] == '\\') {
      return Math.min(p + 2, pattern.length);
    }
    return pattern[p] == '[' ? Math.min(classEnd(p) + 1, pattern.length) : p + 1;
  }

  private int classEnd(int p) {
    int i = p + 1;
    while (i < pattern.length && pattern[i] != ']') {
      i += pattern[i] == '\\' ? 2 : 1;
    }
    return i;
  }

  private boolean inClass(int p, byte c) {
    int end = Math.min(classEnd(p), pattern.length);
    steps += end - p;
    int i = p + 1;
    boolean negated = i < end && pattern[i] == '^';
    i += negated ? 1 : 0;
    boolean found = false;
    while (i < end) {
      i += pattern[i] == '\\' && i + 1 < end ? 1 : 0;
      int low = pattern[i] & 0xff;
      int high = low;
      if (i + 2 < end && pattern[i + 1] == '-') {
        high = pattern[i + 2] & 0xff;
        i += 2;
      }
      i++;
      int value = c & 0xff;
      found |= value >= Math.min(low, high) && value <= Math.max(low, high);
    }
    return found != negated;
  }
}
