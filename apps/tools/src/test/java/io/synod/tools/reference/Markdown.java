package io.synod.tools.reference;

import java.util.List;
import java.util.stream.Collectors;

/** A text in Markdown, written block by block. An empty line follows each block. */
final class Markdown {
  private static final int WIDTH = 135;

  private final StringBuilder text = new StringBuilder();

  static String code(String text) {
    return "`" + text + "`";
  }

  /** A text for terminals, without the meaning that Markdown gives to some characters. */
  static String plain(String text) {
    return text.replaceAll("[\\\\*<`]", "\\\\$0");
  }

  Markdown heading(int level, String title) {
    return block(List.of("#".repeat(level) + " " + title));
  }

  Markdown paragraph(String words) {
    return block(List.of(wrapped(words, "")));
  }

  Markdown list(List<String> items) {
    return block(items.stream().map(item -> wrapped("- " + item, "  ")).toList());
  }

  Markdown table(List<String> header, List<List<String>> rows) {
    text.append(row(header)).append("\n|").append("---|".repeat(header.size())).append('\n');
    return block(rows.stream().map(Markdown::row).toList());
  }

  private static String row(List<String> cells) {
    return cells.stream().map(cell -> cell.isEmpty() ? " " : " " + cell.replace("|", "\\|") + " ")
        .collect(Collectors.joining("|", "|", "|"));
  }

  private static String wrapped(String words, String indent) {
    return words.strip().replaceAll("(.{1," + (WIDTH - indent.length()) + "})(?: +|$)", "$1\n")
        .strip().replace("\n", "\n" + indent);
  }

  private Markdown block(List<String> lines) {
    if (!lines.isEmpty()) {
      text.append(String.join("\n", lines)).append("\n\n");
    }
    return this;
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
