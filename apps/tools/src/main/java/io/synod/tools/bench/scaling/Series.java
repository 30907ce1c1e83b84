package io.synod.tools.bench.scaling;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measurements that differ in one parameter. The chart shows the first two columns: the first on
 * the left axis, the second on the right one.
 */
final class Series {
  /** One measurement, with one number per column. */
  record Point(String at, List<Double> figures) {}

  private final String title;
  private final String varies;
  private final List<String> columns;
  private final List<Point> points = new ArrayList<>();

  Series(String title, String varies, String... columns) {
    this.title = title;
    this.varies = varies;
    this.columns = List.of(columns);
  }

  void add(String at, double... figures) {
    if (figures.length != columns.size()) {
      throw new IllegalArgumentException(figures.length + " figures for " + columns);
    }
    List<Double> row = new ArrayList<>();
    for (double figure : figures) {
      row.add(figure);
    }
    points.add(new Point(at, row));
  }

  String title() {
    return title;
  }

  /** The parameter that differs. */
  String varies() {
    return varies;
  }

  List<String> columns() {
    return columns;
  }

  List<Point> points() {
    return points;
  }

  Map<String, Object> fields() {
    List<Map<String, Object>> rows = new ArrayList<>();
    for (Point point : points) {
      Map<String, Object> row = new LinkedHashMap<>();
      row.put(varies, point.at());
      for (int i = 0; i < columns.size(); i++) {
        row.put(columns.get(i), point.figures().get(i));
      }
      rows.add(row);
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("title", title);
    fields.put("points", rows);
    return fields;
  }
}
