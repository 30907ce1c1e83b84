package io.synod.tools.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Repeated measurements, by name, in the order of their first values. For one thread. */
public final class Samples {
  private final Map<String, List<Double>> values = new LinkedHashMap<>();

  public void add(String name, double value) {
    values.computeIfAbsent(name, first -> new ArrayList<>()).add(value);
  }

  public double median(String name) {
    return Numbers.median(values.get(name));
  }

  /** The rounded median of each name. */
  public Row medians() {
    Row row = new Row();
    values.keySet().forEach(name -> row.add(name, Math.round(median(name))));
    return row;
  }

  /** A row for each name and its values. */
  public List<Row> rows(BiFunction<String, List<Double>, Row> row) {
    return values.keySet().stream().map(name -> row.apply(name, values.get(name))).toList();
  }
}
