package io.synod.node.variant;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The syntax of variants: {@code geo}, {@code conf/geo.yaml}, {@code paxos+flexible:read=3}. */
public final class VariantText {
  /** Joins the parts of a mixture. */
  public static final String AND = "+";

  /** The extensions of configuration files. */
  public static final List<String> EXTENSIONS = List.of(".properties", ".yaml", ".yml", ".json");

  private static final Pattern PARAMETER = Pattern.compile("\\s*[\\w.-]+\\s*=.*");
  /** A drive of Windows has one letter. */
  private static final Pattern QUORUM = Pattern.compile("[\\w.-]{2,}\\s*:.*");

  /** Each guess that a plus belongs to a path costs a search for files, so both are limited. */
  private static final int MAX_PIECES_OF_PATH = 8;
  private static final int MAX_GUESSES = 512;

  private VariantText() {}

  /** The variants of a list with commas. A comma before {@code key=value} separates none. */
  public static List<String> list(String text) {
    List<String> variants = new ArrayList<>();
    for (String piece : text.split(",", -1)) {
      if (!variants.isEmpty() && PARAMETER.matcher(piece).matches()) {
        variants.add(variants.remove(variants.size() - 1) + "," + piece.strip());
      } else {
        variants.add(piece.strip());
      }
    }
    return variants;
  }

  /** Whether a part is the path of a file instead of a name. */
  public static boolean isPath(String part) {
    return !hasParameters(part) && (part.contains("/") || part.contains("\\")
        || EXTENSIONS.stream().anyMatch(part::endsWith));
  }

  /** False only if no part of this variant is a path. */
  public static boolean mayHavePath(String variant) {
    return variant.contains("/") || variant.contains("\\")
        || EXTENSIONS.stream().anyMatch(variant::contains);
  }

  /** The name of a variant as a part of a file's name. */
  public static String inFileName(String variant) {
    String safe = variant.replaceAll("[^\\w.+-]", "_");
    return safe.substring(Math.max(0, safe.length() - 60));
  }

  static boolean hasParameters(String part) {
    return QUORUM.matcher(part).matches();
  }

  /**
   * The parts of a mixture. A plus may also stand in a path, and in the parameters of quorums, as
   * in {@code explicit:read=n1+n2/n2+n3}.
   *
   * @param exists whether a text is the name of a variant or plugin, or the path of a file
   */
  static List<String> parts(String text, Predicate<String> exists) {
    Map<String, Boolean> answers = new TreeMap<>();
    Predicate<String> known = part -> answers.computeIfAbsent(part, exists::test);
    List<String> pieces = List.of(text.split(Pattern.quote(AND), -1));
    List<String> parts = new ArrayList<>();
    int from = 0;
    while (from < pieces.size()) {
      int to = answers.size() < MAX_GUESSES ? endOfPath(pieces, from, known) : from + 1;
      String part = String.join(AND, pieces.subList(from, to)).strip();
      int last = parts.size() - 1;
      if (last >= 0 && hasParameters(parts.get(last)) && !hasParameters(part)
          && (!known.test(part) || isTermOf(parts.get(last), part))) {
        parts.set(last, parts.get(last) + AND + part);
      } else {
        parts.add(part);
      }
      from = to;
    }
    return parts;
  }

  /** Two terms of a rule over sites are also the names of quorums. */
  private static boolean isTermOf(String quorums, String part) {
    return quorums.startsWith("sites:write=") && List.of("majority", "all").contains(part);
  }

  private static int endOfPath(List<String> pieces, int from, Predicate<String> known) {
    for (int to = Math.min(pieces.size(), from + MAX_PIECES_OF_PATH); to > from + 1; to--) {
      String joined = String.join(AND, pieces.subList(from, to)).strip();
      if (isPath(joined) && known.test(joined)) {
        return to;
      }
    }
    return from + 1;
  }
}
