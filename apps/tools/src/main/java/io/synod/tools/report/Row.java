package io.synod.tools.report;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Named values in their order: a JSON object, a line of a table, or a point of a chart. A value has
 * a name for programs, which must never change, or a heading for people, or both. For one thread.
 */
public final class Row {
  /** From here on, decimals only distract. */
  private static final int WHOLE_FROM = 100;

  private final Map<String, Object> fields = new LinkedHashMap<>();
  private final List<Cell> cells = new ArrayList<>();

  /** A value that people see. */
  record Cell(String heading, Object value, String text, String note) {}

  /** Adds a value to the JSON object only. It may be null, a row, or a list of rows. */
  public Row put(String name, Object value) {
    fields.put(name, value);
    return this;
  }

  /** Adds a value to tables and charts only. */
  public Row show(String heading, Object value) {
    cells.add(new Cell(heading, value, text(value), ""));
    return this;
  }

  /** Adds a value to both. */
  public Row put(String name, String heading, Object value) {
    return put(name, value).show(heading, value);
  }

  /** Adds a value to both, whose name is also its heading. */
  public Row add(String name, Object value) {
    return put(name, name, value);
  }

  /** Tables show this text for the last value. */
  public Row as(String text) {
    Cell last = cells.remove(cells.size() - 1);
    cells.add(new Cell(last.heading, last.value, text, last.note));
    return this;
  }

  /** {@link Report#list} shows this note beside the last value. */
  public Row note(String note) {
    Cell last = cells.remove(cells.size() - 1);
    cells.add(new Cell(last.heading, last.value, last.text, note));
    return this;
  }

  /** The number with this name. It may be text, which is how JSON carries an infinite one. */
  public double number(String name) {
    return Double.parseDouble(Objects.requireNonNull(fields.get(name), name).toString());
  }

  /** The truth value with this name. */
  public boolean is(String name) {
    return (Boolean) Objects.requireNonNull(fields.get(name), name);
  }

  /** The number with this name in each row. */
  public static List<Double> column(List<Row> rows, String name) {
    return rows.stream().map(row -> row.number(name)).toList();
  }

  /** The JSON object. */
  @JsonValue
  public Map<String, Object> fields() {
    return Collections.unmodifiableMap(fields);
  }

  List<Cell> cells() {
    return cells;
  }

  List<String> headings() {
    return cells.stream().map(Cell::heading).toList();
  }

  /** The usual text of a value. An int is a parameter, so it looks as it was typed. */
  public static String text(Object value) {
    if (value instanceof Double number) {
      boolean whole = Math.abs(number) >= WHOLE_FROM || number == Math.rint(number);
      return Numbers.text(number, whole ? 0 : 2);
    } else if (value instanceof Long number) {
      return Numbers.whole(number.longValue());
    } else if (value instanceof Boolean yes) {
      return yes ? "yes" : "no";
    }
    return value == null ? "-" : value.toString();
  }
}
