package io.synod.testkit.diagram;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Explains a run: selected events in their order, in numbered steps. Unlike a {@link Diagram}, it
 * can show clients and several groups. A row that is added again is left out.
 */
public final class SequenceChart {

  private static final int WIDTH = 860;
  private static final int HEAD = 44;
  private static final int ROW = 28;
  private static final int LETTER = 7;
  private static final String STYLE =
      ".diagram { font-size: 12px; } .step { fill: var(--faint); }";

  private final String title;
  private final List<String> columns;
  private final Set<Row> rows = new LinkedHashSet<>();
  private final List<String> steps = new ArrayList<>();

  /** The styles of diagram.css. */
  public enum Colour {
    BLUE("b0"), ORANGE("b1"), GREY("none");

    private final String style;

    Colour(String style) {
      this.style = style;
    }
  }

  private interface Row {
    String svg();
  }

  private record Step(int number, String text) implements Row {
    @Override
    public String svg() {
      return ("<rect class='step' x='8' y='-11' width='%s' height='22' rx='4'/>"
          + "<text x='18' y='4'>%s. %s</text>").formatted(WIDTH - 16, number, escaped(text));
    }
  }

  private record Arrow(int from, int to, int middle, String text, Colour colour) implements Row {
    @Override
    public String svg() {
      return ("<g class='message %s'>%s<path class='way' d='M%s,8H%s'/>"
          + "<path class='tip' d='M%s,8l%s,-4v8z'/></g>")
          .formatted(colour.style, label(middle, -2, text), from, to, to, from < to ? -9 : 9);
    }
  }

  private record Note(int x, String text) implements Row {
    @Override
    public String svg() {
      return "<g class='mark chosen'>" + label(x, 0, text) + "</g>";
    }
  }

  /** Each column is addressed by the first word of its heading. */
  public SequenceChart(String title, List<String> columns) {
    this.title = title;
    this.columns = columns;
  }

  public SequenceChart step(String text) {
    if (!steps.contains(text)) {
      steps.add(text);
      rows.add(new Step(steps.size(), text));
    }
    return this;
  }

  public void arrow(String from, String to, String text, Colour colour) {
    int half = Integer.signum(x(to) - x(from)) * WIDTH / columns.size() / 2;
    rows.add(new Arrow(x(from), x(to), x(from) + half, text, colour));
  }

  public void note(String column, String text) {
    rows.add(new Note(x(column), text));
  }

  public String svg() throws IOException {
    int height = HEAD + rows.size() * ROW + 10;
    List<String> lines = new ArrayList<>();
    lines.add(("<svg xmlns='http://www.w3.org/2000/svg' class='diagram' role='img'"
        + " viewBox='0 0 %1$s %2$s' width='%1$s' height='%2$s'>").formatted(WIDTH, height));
    lines.add("<title>" + escaped(title) + "</title>");
    lines.add("<style>" + Resources.text("diagram.css") + STYLE + "</style>");
    lines.add("<rect class='paper' width='100%' height='100%' rx='8'/>");
    for (String column : columns) {
      int half = column.length() * LETTER / 2 + 16;
      lines.add(("<g class='name' transform='translate(%s)'><path class='life' d='M0,32V%s'/>"
          + "<rect x='%s' y='8' width='%s' height='24' rx='12'/><text y='24'>%s</text></g>")
          .formatted(x(key(column)), height - 6, -half, 2 * half, escaped(column)));
    }
    int y = HEAD + ROW / 2;
    for (Row row : rows) {
      lines.add("<g transform='translate(0 " + y + ")'>" + row.svg() + "</g>");
      y += ROW;
    }
    return String.join("\n", lines) + "\n</svg>\n";
  }

  private int x(String column) {
    int index = columns.stream().map(SequenceChart::key).toList().indexOf(column);
    if (index < 0) {
      throw new IllegalArgumentException(column + " is none of " + columns);
    }
    return (2 * index + 1) * WIDTH / (2 * columns.size());
  }

  private static String key(String heading) {
    return heading.split(" ", 2)[0];
  }

  /** Its background hides the line of a column. */
  private static String label(int x, int y, String text) {
    return "<rect class='paper' x='%s' y='%s' width='8' height='17'/><text x='%s' y='%s'>%s</text>"
        .formatted(x - 4, y - 9, x, y + 4, escaped(text));
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;");
  }
}
