package io.synod.tools.report;

import io.synod.commands.cli.ExitCodes;
import io.synod.commands.cli.JsonLine;
import io.synod.commands.cli.Table;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The results of a benchmark or demo, and their only writer. For one thread. */
public final class Report {
  private final Row fields;
  private final List<Consumer<PrintWriter>> text = new ArrayList<>();
  private final List<Chart> charts = new ArrayList<>();
  private boolean passed = true;

  private record Chart(Path file, Picture picture, List<Series> series, int across) {}

  /** An empty report. */
  public Report() {
    this(new Row());
  }

  /** A report whose JSON object is this row. */
  public Report(Row fields) {
    this.fields = fields;
  }

  /** The usual report: these rows as a table, and as the JSON field {@code results}. */
  public static Report of(List<Row> rows) {
    return new Report().put("results", rows).table(rows);
  }

  /** Adds a field to the JSON object. */
  public Report put(String name, Object value) {
    fields.put(name, value);
    return this;
  }

  /** Adds a table with a line for each row, unless there is none. */
  public Report table(List<Row> rows) {
    if (!rows.isEmpty()) {
      text.add(new Series("", rows).table()::print);
    }
    return this;
  }

  /**
   * Adds a table with a line for each value of one row.
   *
   * @param columns the titles above the headings, the values and, optionally, the notes
   */
  public Report list(Row row, String... columns) {
    Table table = new Table(columns);
    row.cells().forEach(cell -> table.row(
        Stream.of(cell.heading(), cell.text(), cell.note()).limit(columns.length).toArray()));
    text.add(table::print);
    return this;
  }

  /** Adds a line of text. */
  public Report line(String line) {
    text.add(out -> out.println(line));
    return this;
  }

  /** Adds a file with a chart of each series, at most {@code across} beside each other. */
  public Report chart(Path file, Picture picture, List<Series> series, int across) {
    charts.add(new Chart(file, picture, series, across));
    return this;
  }

  /** Unless this holds, the command fails after it has printed the results. */
  public Report require(boolean condition) {
    passed &= condition;
    return this;
  }

  public boolean passed() {
    return passed;
  }

  /**
   * Draws the charts, prints the text or the JSON object, and returns the exit code. The results
   * are printed even if a chart cannot be written, because they may have taken hours.
   */
  public int write(PrintWriter out, boolean json) throws IOException {
    try {
      for (Chart chart : charts) {
        chart.picture.write(chart.file, chart.series, chart.across);
      }
    } catch (IOException e) {
      printText(out); // the last line of a failed command with --json is the error
      throw e;
    }
    if (json) {
      JsonLine line = new JsonLine();
      fields.fields().forEach(line::put);
      line.print(out);
    } else {
      printText(out);
    }
    return passed ? ExitCodes.DONE : ExitCodes.FAILED;
  }

  private void printText(PrintWriter out) {
    text.forEach(part -> part.accept(out));
    out.flush();
  }
}
