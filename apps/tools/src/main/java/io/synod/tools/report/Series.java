package io.synod.tools.report;

import io.synod.commands.cli.Table;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rows with the same headings. For a chart, the first value of each row is the parameter that
 * varies, and the others are numbers, or null where nothing was measured.
 *
 * @param rows at least one
 */
public record Series(String title, List<Row> rows) {
  public Series {
    rows = List.copyOf(rows);
    List<List<String>> headings = rows.stream().map(Row::headings).distinct().toList();
    if (headings.size() != 1) {
      throw new IllegalArgumentException("expected rows with the same headings: " + headings);
    }
  }

  private List<String> headings() {
    return rows.get(0).headings();
  }

  String varies() {
    return headings().get(0);
  }

  List<String> columns() {
    return headings().subList(1, headings().size());
  }

  public Table table() {
    Table table = new Table(headings().toArray(String[]::new));
    rows.forEach(row -> table.row(row.cells().stream().map(Row.Cell::text).toArray()));
    return table;
  }

  /** A line of headings, then one line for each row. */
  public List<String> csv() {
    Stream<String> quoted = headings().stream().map(name -> '"' + name.replace("\"", "\"\"") + '"');
    return Stream.concat(
            Stream.of(quoted), rows.stream().map(row -> row.cells().stream().map(Series::plain)))
        .map(line -> line.collect(Collectors.joining(","))).toList();
  }

  private static String plain(Row.Cell cell) {
    return cell.value() instanceof Double number
        ? String.format(Locale.ROOT, "%.1f", number) : Objects.toString(cell.value(), "");
  }
}
