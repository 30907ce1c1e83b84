package io.synod.tools.sim;

import io.synod.commands.cli.Table;
import io.synod.testkit.oracle.Violation;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Groups failing runs by their property and the beginning of their last fact, without numbers. */
final class Causes {
  private static final int WORDS = 8;
  private static final int MAX_SEEDS = 10;

  private final Map<List<String>, List<Long>> seeds = new LinkedHashMap<>();

  void add(long seed, Violation violation) {
    String fact = Stream.of(violation.second().split("[;\\[{]", 2)[0]
        .replaceAll(" \\(start \\d+\\)", "").replaceAll("\\S*\\d\\S*", "#").split(" "))
        .limit(WORDS).collect(Collectors.joining(" "));
    seeds.computeIfAbsent(List.of(violation.property(), fact), first -> new ArrayList<>())
        .add(seed);
  }

  /** The most frequent cause comes first. */
  List<Map<String, Object>> fields() {
    return seeds.keySet().stream().sorted(Comparator.comparing(cause -> -seeds.get(cause).size()))
        .map(cause -> {
          Map<String, Object> fields = new LinkedHashMap<>();
          fields.put("property", cause.get(0));
          fields.put("cause", cause.get(1));
          fields.put("runs", seeds.get(cause).size());
          fields.put("seeds", seeds.get(cause).stream().limit(MAX_SEEDS).toList());
          return fields;
        }).toList();
  }

  void print(PrintWriter out) {
    Table table = new Table("property", "cause", "runs", "first seeds");
    fields().forEach(cause -> table.row(cause.values().toArray()));
    table.print(out);
  }
}
