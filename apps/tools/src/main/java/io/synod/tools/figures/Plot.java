package io.synod.tools.figures;

import io.synod.tools.report.Numbers;
import io.synod.tools.report.Picture;
import io.synod.tools.report.Report;
import io.synod.tools.report.Row;
import io.synod.tools.report.Series;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * One plot of a figure.
 *
 * @param id the number of the figure in the paper, with a letter if it has several plots
 * @param shape compares the curves with those of the paper, in words
 */
record Plot(String id, String title, Axes axes, List<Curve> curves, String shape) {
  /**
   * The axes of a plot.
   *
   * @param logarithmic whether the x axis is logarithmic
   */
  record Axes(String x, String y, boolean logarithmic) {}

  Plot {
    curves = List.copyOf(curves);
  }

  String heading() {
    return "Figure " + id + ": " + title;
  }

  String fileName(String ending) {
    return "figure-" + id + "." + ending;
  }

  /** Writes the CSV file, and adds the table and the chart to the report. Returns both files. */
  List<Path> addTo(Report report, Path directory) throws IOException {
    Series series = series();
    Path png = directory.resolve(fileName("png"));
    Picture.Style style =
        axes.logarithmic() ? Picture.Style.LOGARITHMIC_CURVES : Picture.Style.CURVES;
    report.line(heading() + " (" + axes.y() + ")").table(series.rows()).line(shape).line("")
        .chart(png, new Picture(style, axes.y(), 900, 560), List.of(series), 1);
    return List.of(Files.write(directory.resolve(fileName("csv")), series.csv()), png);
  }

  void printMarkdown(PrintWriter out) {
    out.printf("%n## %s%n%n![%s](%s)%n%n", heading(), title, fileName("png"));
    series().table().printMarkdown(out);
    out.printf("%n%s%n", shape);
  }

  /** A row for each x of any curve. */
  Series series() {
    return new Series(heading(), curves.stream().flatMap(curve -> curve.points().stream())
        .map(Curve.Point::x).distinct().sorted().map(this::row).toList());
  }

  private Row row(double x) {
    Row row = new Row().show(axes.x(), (int) Math.round(x));
    for (Curve curve : curves) {
      curve.at(x).ifPresentOrElse(
          y -> row.show(curve.name(), y).as(Numbers.whole(y)), () -> row.show(curve.name(), null));
    }
    return row;
  }
}
