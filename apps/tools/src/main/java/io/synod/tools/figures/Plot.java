package io.synod.tools.figures;

import io.synod.server.cli.Table;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Picture;
import io.synod.tools.report.Series;
import java.io.IOException;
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

  Table table() {
    return series().table(Numbers::whole);
  }

  void draw(Path file) throws IOException {
    new Picture(axes.logarithmic() ? Picture.Style.LOGARITHMIC_CURVES : Picture.Style.CURVES,
        axes.y(), 900, 560).write(file, series());
  }

  /** A row for each x of any curve. */
  Series series() {
    Series series =
        new Series(heading(), axes.x(), curves.stream().map(Curve::name).toArray(String[]::new));
    curves.stream().flatMap(curve -> curve.points().stream()).map(Curve.Point::x).distinct()
        .sorted().forEach(x -> series.add(Math.round(x),
            curves.stream().mapToDouble(curve -> curve.at(x).orElse(Series.MISSING)).toArray()));
    return series;
  }
}
