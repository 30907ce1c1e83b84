package io.synod.tools.report;

import io.synod.server.cli.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Measurements that differ in one parameter: a row for each of its values. For one thread. */
public final class Series {
  /** Stands for a figure that was not measured. */
  public static final double MISSING = Double.NaN;

  /** One measurement, with one figure per column. */
  record Point(Object at, List<Double> figures) {}

  private final String title;
  private final String varies;
  private final List<String> columns;
  private final List<Point> points = new ArrayList<>();

  /** An empty series, in which the parameter {@code varies} differs. */
  public Series(String title, String varies, String... columns) {
    this.title = title;
    this.varies = varies;
    this.columns = List.of(columns);
  }

  /** Adds the row for one value of the parameter. */
  public void add(Object at, double... figures) {
    if (figures.length != columns.size()) {
      throw new IllegalArgumentException(figures.length + " figures for " + columns);
    }
    points.add(new Point(at, DoubleStream.of(figures).boxed().toList()));
  }

  public String title() {
    return title;
  }

  String varies() {
    return varies;
  }

  List<String> columns() {
    return columns;
  }

  List<Point> points() {
    return points;
  }

  /** The rows, with each figure in this format. */
  public Table table(DoubleFunction<String> format) {
    Table table = new Table(header().toArray(String[]::new));
    points.forEach(point -> table.row(cells(point, format, null).toArray()));
    return table;
  }

  /** A line of headings, then one line for each row. */
  public List<String> csv() {
    Stream<String> headings = header().map(name -> '"' + name.replace("\"", "\"\"") + '"');
    Stream<Stream<String>> rows = points.stream()
        .map(point -> cells(point, figure -> String.format(Locale.ROOT, "%.1f", figure), ""));
    return Stream.concat(Stream.of(headings), rows)
        .map(line -> line.collect(Collectors.joining(","))).toList();
  }

  /** The title and the rows, for JSON. */
  public Map<String, Object> fields() {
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

  private Stream<String> header() {
    return Stream.concat(Stream.of(varies), columns.stream());
  }

  private static Stream<String> cells(Point point, DoubleFunction<String> format, String missing) {
    return Stream.concat(Stream.of(point.at().toString()),
        point.figures().stream().map(figure -> figure.isNaN() ? missing : format.apply(figure)));
  }
}
