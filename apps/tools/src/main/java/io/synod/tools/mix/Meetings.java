package io.synod.tools.mix;

import io.synod.commands.cli.Table;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts for each pair of features the runs that have used both. */
public final class Meetings {
  private static final List<Feature> ALL = List.of(Feature.values());

  private final long[][] runs = new long[ALL.size()][ALL.size()];

  private record Pair(Feature one, Feature other) {
    String label() {
      return one.label() + "+" + other.label();
    }

    Optional<String> conflict() {
      return Conflicts.between(one, other);
    }
  }

  /** Adds a run that has used these features. */
  public void add(Set<Feature> used) {
    used.forEach(one -> used.forEach(other -> runs[one.ordinal()][other.ordinal()]++));
  }

  private long runs(Pair pair) {
    return runs[pair.one.ordinal()][pair.other.ordinal()];
  }

  private static Stream<Pair> pairs() {
    return ALL.stream().flatMap(
        one -> ALL.stream().skip(one.ordinal() + 1L).map(other -> new Pair(one, other)));
  }

  private List<Pair> never() {
    return pairs().filter(pair -> runs(pair) == 0 && pair.conflict().isEmpty()).toList();
  }

  /** The fields for JSON. */
  public Map<String, Object> fields() {
    Map<String, Long> used = new LinkedHashMap<>();
    Map<String, Long> met = new LinkedHashMap<>();
    Map<String, String> impossible = new LinkedHashMap<>();
    ALL.forEach(feature -> used.put(feature.label(), runs(new Pair(feature, feature))));
    pairs().filter(pair -> runs(pair) > 0).forEach(pair -> met.put(pair.label(), runs(pair)));
    pairs().forEach(pair -> pair.conflict().ifPresent(why -> impossible.put(pair.label(), why)));
    return new TreeMap<>(Map.of("features", used, "met", met,
        "neverMet", never().stream().map(Pair::label).toList(), "impossible", impossible));
  }

  /** Prints the matrix, the pairs that have never met, and why others cannot. */
  public void print(PrintWriter out) {
    out.println();
    out.println("runs in which two features have met (+ more than 9, . never, - they cannot)");
    for (Feature row : ALL) {
      out.printf(Locale.ROOT, "%5d %s%s%n", runs(new Pair(row, row)),
          ALL.stream().limit(row.ordinal()).map(column -> cell(new Pair(column, row)) + " ")
              .collect(Collectors.joining()), row.label());
    }
    long met = pairs().filter(pair -> runs(pair) > 0).count();
    out.println();
    out.println(met + " of " + (met + never().size()) + " possible pairs have met");
    never().stream().collect(Collectors.groupingBy(
        Pair::one, TreeMap::new, Collectors.mapping(Pair::other, Collectors.toList())))
        .forEach((one, others) -> out.println(one.label() + " never met " + labels(others)));
    out.println();
    Table table = new Table("feature", "cannot meet", "why");
    Conflicts.ALL.forEach(conflict -> table.row(labels(conflict.these()),
        conflict.these().equals(conflict.those()) ? "each other" : labels(conflict.those()),
        conflict.why()));
    table.print(out);
  }

  private String cell(Pair pair) {
    long count = runs(pair);
    return count > 9 ? "+" : count > 0 ? "" + count : pair.conflict().isPresent() ? "-" : ".";
  }

  private static String labels(Collection<Feature> features) {
    return features.stream().map(Feature::label).collect(Collectors.joining(", "));
  }
}
