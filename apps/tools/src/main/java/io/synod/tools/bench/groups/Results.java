package io.synod.tools.bench.groups;

import io.synod.tools.report.Numbers;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Map;

/** The lines in which the process of a part gives its results. */
record Results(PrintWriter out) {
  private static final String MARK = "result\t";

  void put(int groups, String what, double value) {
    put(Numbers.whole(groups) + " groups: " + what, value);
  }

  void put(String name, double value) {
    out.println(MARK + name + "\t" + value);
  }

  /** Ignores a last line that is still being written. */
  static Map<String, Double> read(String output) {
    Map<String, Double> results = new LinkedHashMap<>();
    output.substring(0, output.lastIndexOf('\n') + 1).lines().filter(line -> line.startsWith(MARK))
        .map(line -> line.split("\t"))
        .forEach(line -> results.put(line[1], Double.valueOf(line[2])));
    return results;
  }
}
