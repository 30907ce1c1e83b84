package io.synod.compatibility.surface;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names that users rely on, each with {@link Facts}. As text, each name has one line:
 * {@code name | fact | fact}.
 */
public final class Listing {
  private static final String SEPARATOR = " | ";

  private final Map<String, Set<String>> entries = new TreeMap<>();

  public static Listing parse(String text) {
    Listing listing = new Listing();
    text.lines().map(line -> List.of(line.split(" \\| "))).forEach(parts ->
        listing.add(parts.get(0), parts.subList(1, parts.size())));
    return listing;
  }

  void add(String name, String... facts) {
    add(name, List.of(facts));
  }

  void add(String name, List<String> facts) {
    Set<String> known = entries.computeIfAbsent(printable(name), absent -> new TreeSet<>());
    facts.forEach(fact -> known.add(printable(fact)));
  }

  /** Without separators, line ends and blanks at the end. */
  private static String printable(String text) {
    return text.strip().chars().mapToObj(c -> c == '|' || c < ' ' || c > '~'
        ? String.format("\\u%04x", c) : Character.toString(c)).collect(Collectors.joining());
  }

  public Set<String> names() {
    return Collections.unmodifiableSet(entries.keySet());
  }

  public Set<String> facts(String name) {
    return Collections.unmodifiableSet(entries.get(name));
  }

  /** What would break for a user of the earlier release; empty if this one is compatible. */
  List<String> breaks(Listing earlier) {
    List<String> breaks = new ArrayList<>();
    earlier.entries.forEach((name, before) -> {
      Set<String> now = entries.get(name);
      if (now == null) {
        breaks.add(name + ": is gone");
      } else {
        Facts.breaks(before, now).forEach(broken -> breaks.add(name + ": " + broken));
      }
    });
    return breaks;
  }

  @Override
  public String toString() {
    return entries.entrySet().stream()
        .map(entry -> Stream.concat(Stream.of(entry.getKey()), entry.getValue().stream())
            .collect(Collectors.joining(SEPARATOR, "", "\n")))
        .collect(Collectors.joining());
  }
}
