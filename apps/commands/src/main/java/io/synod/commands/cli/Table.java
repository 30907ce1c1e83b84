package io.synod.commands.cli;

import io.synod.security.PlainText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A text table: each column is as wide as its widest cell, and numbers are aligned to the right. If
 * the table is wider than a terminal usually is, the text of the widest columns continues on the
 * next lines; words are not broken. Rows keep their order. For one thread.
 */
public final class Table {
  private static final String GAP = "  ";
  private static final int MAX_WIDTH = 100;

  private final List<String> header;
  private final List<List<String>> rows = new ArrayList<>();

  /** A table with these column headings. */
  public Table(String... header) {
    this.header = List.of(header);
  }

  /** Adds a row; {@code null} cells appear as a dash. Returns this table. */
  public Table row(Object... cells) {
    if (cells.length != header.size()) {
      throw new IllegalArgumentException(
          "a row of " + cells.length + " cells in a table of " + header.size() + " columns");
    }
    List<String> row = new ArrayList<>();
    for (Object cell : cells) {
      row.add(cell == null ? "-" : PlainText.line(cell.toString()));
    }
    rows.add(row);
    return this;
  }

  /** Prints the headings, a line and the rows. */
  public void print(PrintWriter out) {
    int[] widths = widths();
    printWrapped(header, widths, out);
    List<String> rule = new ArrayList<>();
    for (int width : widths) {
      rule.add("-".repeat(width));
    }
    out.println(String.join(GAP, rule));
    for (List<String> row : rows) {
      printWrapped(row, widths, out);
    }
    out.flush();
  }

  private static void printWrapped(List<String> row, int[] widths, PrintWriter out) {
    List<String> rest = row;
    do {
      List<String> now = new ArrayList<>();
      List<String> later = new ArrayList<>();
      for (int i = 0; i < widths.length; i++) {
        int end = lineEnd(rest.get(i), widths[i]);
        now.add(rest.get(i).substring(0, end));
        later.add(rest.get(i).substring(end).stripLeading());
      }
      out.println(line(now, widths));
      rest = later;
    } while (rest.stream().anyMatch(cell -> !cell.isEmpty()));
  }

  /** Where the text is broken so that its first part fits. Words are not broken. */
  private static int lineEnd(String text, int width) {
    return text.length() <= width ? text.length() : text.lastIndexOf(' ', width);
  }

  /** Prints the table in Markdown. */
  public void printMarkdown(PrintWriter out) {
    out.println("| " + String.join(" | ", header) + " |");
    out.println("|" + " --- |".repeat(header.size()));
    for (List<String> row : rows) {
      List<String> escaped = row.stream().map(cell -> cell.replace("|", "\\|")).toList();
      out.println("| " + String.join(" | ", escaped) + " |");
    }
    out.flush();
  }

  private int[] widths() {
    int[] widths = new int[header.size()];
    for (int i = 0; i < widths.length; i++) {
      widths[i] = header.get(i).length();
      for (List<String> row : rows) {
        widths[i] = Math.max(widths[i], row.get(i).length());
      }
    }
    int excess = IntStream.of(widths).sum() + GAP.length() * (widths.length - 1) - MAX_WIDTH;
    if (excess > 0) {
      narrow(widths, excess);
    }
    return widths;
  }

  /** Makes the widest columns narrower, until all of them have the same width or enough is won. */
  private void narrow(int[] widths, int excess) {
    int[] narrowest = IntStream.range(0, widths.length).map(this::narrowest).toArray();
    for (int i = 0; i < excess; i++) {
      IntStream.range(0, widths.length).filter(column -> widths[column] > narrowest[column])
          .boxed().max(Comparator.comparingInt(column -> widths[column]))
          .ifPresent(widest -> widths[widest]--);
    }
  }

  /** The longest word must fit. */
  private int narrowest(int column) {
    return Stream.concat(Stream.of(header), rows.stream())
        .flatMap(row -> Stream.of(row.get(column).split(" ")))
        .mapToInt(String::length).max().orElse(0);
  }

  private static String line(List<String> cells, int[] widths) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < widths.length; i++) {
      String cell = cells.get(i);
      String pad = " ".repeat(widths[i] - cell.length());
      text.append(i == 0 ? "" : GAP).append(isNumber(cell) ? pad + cell : cell + pad);
    }
    return text.toString().stripTrailing();
  }

  private static boolean isNumber(String cell) {
    return cell.chars().anyMatch(Character::isDigit)
        && cell.chars().allMatch(c -> Character.isDigit(c) || ",.-".indexOf(c) >= 0);
  }
}
