package io.synod.tools.bench.scaling;

import io.synod.server.cli.Table;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javax.imageio.ImageIO;
import org.knowm.xchart.CategoryChart;
import org.knowm.xchart.CategoryChartBuilder;
import org.knowm.xchart.CategorySeries.CategorySeriesRenderStyle;
import org.knowm.xchart.style.Styler;
import org.knowm.xchart.style.markers.SeriesMarkers;

/** Shows series as tables, and as one picture with a chart for each. */
final class ScalingReport {
  private static final int WIDTH = 760;
  private static final int HEIGHT = 340;
  private static final int ACROSS = 2;
  private static final int LARGE = 100;

  private ScalingReport() {}

  static void print(List<Series> all, PrintWriter out) {
    for (Series series : all) {
      List<String> header = new ArrayList<>(List.of(series.varies()));
      header.addAll(series.columns());
      Table table = new Table(header.toArray(String[]::new));
      for (Series.Point point : series.points()) {
        List<Object> row = new ArrayList<>(List.of(point.at()));
        point.figures().forEach(figure -> row.add(text(figure)));
        table.row(row.toArray());
      }
      out.println(series.title());
      table.print(out);
      out.println();
    }
  }

  private static String text(double figure) {
    return String.format(Locale.ROOT, figure >= LARGE ? "%,.0f" : "%,.1f", figure);
  }

  static void draw(List<Series> all, Path file) throws IOException {
    System.setProperty("java.awt.headless", "true");
    int down = (all.size() + ACROSS - 1) / ACROSS;
    BufferedImage picture = new BufferedImage(
        WIDTH * Math.min(ACROSS, all.size()), HEIGHT * down, BufferedImage.TYPE_INT_RGB);
    Graphics2D white = picture.createGraphics();
    white.fillRect(0, 0, picture.getWidth(), picture.getHeight());
    white.dispose();
    for (int i = 0; i < all.size(); i++) {
      Graphics2D part = (Graphics2D) picture.getGraphics()
          .create(i % ACROSS * WIDTH, i / ACROSS * HEIGHT, WIDTH, HEIGHT);
      chart(all.get(i)).paint(part, WIDTH, HEIGHT);
      part.dispose();
    }
    ImageIO.write(picture, "png", file.toFile());
  }

  private static CategoryChart chart(Series series) {
    CategoryChart chart = new CategoryChartBuilder().width(WIDTH).height(HEIGHT)
        .title(series.title()).xAxisTitle(series.varies()).build();
    chart.getStyler().setDefaultSeriesRenderStyle(CategorySeriesRenderStyle.Line)
        .setChartBackgroundColor(Color.WHITE)
        .setLegendPosition(Styler.LegendPosition.OutsideS)
        .setLegendLayout(Styler.LegendLayout.Horizontal);
    chart.getStyler().setOverlapped(true).setYAxisDecimalPattern("#,##0.#")
        .setYAxisGroupPosition(1, Styler.YAxisPosition.Right);
    List<String> at = series.points().stream().map(Series.Point::at).toList();
    for (int column = 0; column < ACROSS; column++) {
      int drawn = column;
      chart.addSeries(series.columns().get(column), at,
              series.points().stream().map(point -> point.figures().get(drawn)).toList())
          .setMarker(SeriesMarkers.CIRCLE).setYAxisGroup(column);
      chart.setYAxisGroupTitle(column, series.columns().get(column));
      chart.getStyler().setYAxisMin(column, 0.0);
    }
    return chart;
  }
}
