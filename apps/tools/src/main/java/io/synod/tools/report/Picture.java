package io.synod.tools.report;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.ImageIO;
import org.knowm.xchart.CategoryChart;
import org.knowm.xchart.CategorySeries.CategorySeriesRenderStyle;
import org.knowm.xchart.XYChart;
import org.knowm.xchart.internal.chartpart.AxesChart;
import org.knowm.xchart.style.Styler;
import org.knowm.xchart.style.markers.SeriesMarkers;

/**
 * Draws a chart of each series into one PNG file, also on a machine without a screen.
 *
 * @param unit the title of the y axis; may be empty
 * @param width of one chart, in pixels, as is {@code height}
 */
public record Picture(Style style, String unit, int width, int height) {
  private static final int UPRIGHT_LABELS = 4;

  /** How the columns of a series are drawn. */
  public enum Style {
    /** Bars beside each other. */
    BARS,
    /** Bars on top of each other. */
    STACKED_BARS,
    /** Bars with their values and without a legend, for a single column. */
    LABELLED_BARS,
    /** Lines of the first two columns: the first on the left axis, the second on the right one. */
    TWO_AXES,
    /** Lines over a parameter that is a number. */
    CURVES,
    /** The same with a logarithmic x axis. */
    LOGARITHMIC_CURVES,
    /** The same with two logarithmic axes, for values above zero. */
    LOG_LOG_CURVES
  }

  /** Draws a grid with at most {@code across} charts in a row. */
  void write(Path file, List<Series> all, int across) throws IOException {
    System.setProperty("java.awt.headless", "true"); // Java reads it when it first draws
    int down = (all.size() + across - 1) / across;
    BufferedImage image = new BufferedImage(
        width * Math.min(across, all.size()), height * down, BufferedImage.TYPE_INT_RGB);
    Graphics2D canvas = image.createGraphics();
    canvas.fillRect(0, 0, image.getWidth(), image.getHeight()); // white
    for (int i = 0; i < all.size(); i++) {
      Graphics2D cell =
          (Graphics2D) canvas.create(i % across * width, i / across * height, width, height);
      chart(all.get(i)).paint(cell, width, height);
      cell.dispose();
    }
    canvas.dispose();
    try (OutputStream out = Files.newOutputStream(file)) {
      ImageIO.write(image, "png", out);
    }
  }

  private AxesChart<?, ?> chart(Series series) {
    AxesChart<?, ?> chart = switch (style) {
      case BARS, STACKED_BARS, LABELLED_BARS -> bars(series);
      case TWO_AXES -> twoAxes(series);
      case CURVES, LOGARITHMIC_CURVES, LOG_LOG_CURVES -> curves(series);
    };
    chart.setTitle(series.title());
    chart.setXAxisTitle(series.varies());
    chart.setYAxisTitle(unit);
    chart.getStyler().setChartBackgroundColor(Color.WHITE);
    return chart;
  }

  private CategoryChart bars(Series series) {
    CategoryChart chart = categories(series, series.columns());
    chart.getStyler().setStacked(style == Style.STACKED_BARS);
    if (style == Style.LABELLED_BARS) {
      chart.getStyler().setLabelsVisible(true)
          .setXAxisLabelRotation(series.rows().size() > UPRIGHT_LABELS ? 45 : 0)
          .setLegendVisible(false);
    }
    return chart;
  }

  private CategoryChart twoAxes(Series series) {
    List<String> drawn = series.columns().subList(0, 2);
    CategoryChart chart = categories(series, drawn);
    chart.getStyler().setDefaultSeriesRenderStyle(CategorySeriesRenderStyle.Line)
        .setLegendPosition(Styler.LegendPosition.OutsideS)
        .setLegendLayout(Styler.LegendLayout.Horizontal);
    chart.getStyler().setOverlapped(true).setYAxisDecimalPattern("#,##0.#")
        .setYAxisGroupPosition(1, Styler.YAxisPosition.Right);
    for (int axis = 0; axis < drawn.size(); axis++) {
      chart.getSeries(drawn.get(axis)).setMarker(SeriesMarkers.CIRCLE).setYAxisGroup(axis);
      chart.setYAxisGroupTitle(axis, drawn.get(axis));
      chart.getStyler().setYAxisMin(axis, 0.0);
    }
    return chart;
  }

  private CategoryChart categories(Series series, List<String> drawn) {
    CategoryChart chart = new CategoryChart(width, height);
    List<String> at = series.rows().stream().map(row -> at(row).toString()).toList();
    for (String name : drawn) {
      chart.addSeries(name, at, figures(series.rows(), series.columns().indexOf(name)));
    }
    return chart;
  }

  private XYChart curves(Series series) {
    XYChart chart = new XYChart(width, height);
    chart.getStyler().setXAxisLogarithmic(style != Style.CURVES);
    if (style == Style.LOG_LOG_CURVES) {
      chart.getStyler().setYAxisLogarithmic(true).setYAxisDecimalPattern("#,##0.###")
          .setXAxisDecimalPattern("#,##0").setLegendPosition(Styler.LegendPosition.InsideNW);
    } else {
      chart.getStyler().setYAxisMin(0.0);
    }
    for (String name : series.columns()) {
      int column = series.columns().indexOf(name);
      List<Row> measured =
          series.rows().stream().filter(row -> !Double.isNaN(figure(row, column))).toList();
      chart.addSeries(name, measured.stream().map(Picture::at).toList(), figures(measured, column));
    }
    return chart;
  }

  private static Object at(Row row) {
    return row.cells().get(0).value();
  }

  private static double figure(Row row, int column) {
    return row.cells().get(1 + column).value() instanceof Number number
        ? number.doubleValue() : Double.NaN;
  }

  private static List<Double> figures(List<Row> rows, int column) {
    return rows.stream().map(row -> figure(row, column)).toList();
  }
}
