package io.synod.compatibility.surface;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * What a {@link Listing} says about a name. A fact that begins with {@code needs} is a demand on
 * the user: a later release may drop it, but not add one. Every other fact is a promise: a later
 * release may add one, but not drop it.
 */
final class Facts {
  private static final String NEEDS = "needs ";
  private static final String RANGE = "range ";
  private static final String ORDER = "order ";
  private static final String JSON = "json ";
  private static final String TAG = "tag ";

  private Facts() {}

  static String needs(String demand) {
    return NEEDS + demand;
  }

  /** A promise that every wider range keeps. */
  static String range(long min, long max) {
    return RANGE + min + " " + max;
  }

  /** A promise that allows more names between these. */
  static String order(List<String> names) {
    return ORDER + String.join(" ", names);
  }

  /** The type of a JSON value. A field that was null in this run has none, and keeps any. */
  static String json(String type) {
    return JSON + type;
  }

  /** A tag of a metric with a value that the code fixes. */
  static String tag(String name, String value) {
    return openTag(name) + "=" + value;
  }

  /** A tag whose value differs from run to run. It keeps any value that a release has listed. */
  static String openTag(String name) {
    return TAG + name;
  }

  static List<String> breaks(Set<String> before, Set<String> now) {
    List<String> breaks = new ArrayList<>();
    before.stream().filter(fact -> !fact.startsWith(NEEDS) && !isKept(fact, now))
        .forEach(fact -> breaks.add("no longer holds: " + fact));
    now.stream().filter(fact -> fact.startsWith(NEEDS) && !before.contains(fact))
        .forEach(fact -> breaks.add("now " + fact));
    return breaks;
  }

  private static boolean isKept(String promise, Set<String> now) {
    if (now.contains(promise)) {
      return true;
    }
    String kind = promise.substring(0, promise.indexOf(' ') + 1);
    List<String> old = words(promise);
    List<List<String>> ofKind =
        now.stream().filter(fact -> fact.startsWith(kind)).map(Facts::words).toList();
    return switch (kind) {
      case RANGE -> ofKind.stream().anyMatch(range ->
          Long.parseLong(range.get(1)) <= Long.parseLong(old.get(1))
              && Long.parseLong(range.get(2)) >= Long.parseLong(old.get(2)));
      case ORDER -> ofKind.stream()
          .anyMatch(names -> names.stream().filter(old::contains).toList().equals(old));
      case JSON -> ofKind.isEmpty();
      case TAG -> now.contains(promise.replaceFirst("=.*", ""));
      default -> false;
    };
  }

  private static List<String> words(String fact) {
    return List.of(fact.split(" "));
  }
}
