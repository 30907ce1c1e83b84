package io.synod.runtime.config.text;

import java.util.Collection;
import java.util.Optional;

/** Finds the known word that is most similar to a misspelled one. */
public final class SpellingHints {
  private static final int ALWAYS_NEAR = 2;
  private static final int PART = 3;

  private SpellingHints() {}

  /** "; did you mean …?", or an empty text. */
  public static String hint(String word, Collection<String> known) {
    boolean isRule = word.contains("/") && known.contains("sites");
    return (isRule ? Optional.of("sites:write=" + word.replaceFirst("^write=", ""))
        : to(word, known)).map(k -> "; did you mean " + k + "?").orElse("");
  }

  public static Optional<String> to(String word, Collection<String> known) {
    String best = null;
    int least = Math.max(ALWAYS_NEAR, word.length() / PART) + 1;
    for (String candidate : known) {
      if (Math.abs(word.length() - candidate.length()) >= least) {
        continue; // cannot be nearer, and a very long word would take long
      }
      int distance = distance(word, candidate);
      if (distance < least) {
        least = distance;
        best = candidate;
      }
    }
    return Optional.ofNullable(best);
  }

  /** The Levenshtein distance: the number of insertions, deletions and replacements. */
  public static int distance(String a, String b) {
    int[] above = new int[b.length() + 1];
    for (int j = 0; j < above.length; j++) {
      above[j] = j;
    }
    for (int i = 1; i <= a.length(); i++) {
      int[] row = new int[above.length];
      row[0] = i;
      for (int j = 1; j < row.length; j++) {
        int replaced = above[j - 1] + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        row[j] = Math.min(replaced, 1 + Math.min(above[j], row[j - 1]));
      }
      above = row;
    }
    return above[b.length()];
  }
}
