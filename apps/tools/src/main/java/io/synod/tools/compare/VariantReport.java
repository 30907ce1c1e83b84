package io.synod.tools.compare;

import io.synod.server.cli.Table;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import javax.imageio.ImageIO;
import org.knowm.xchart.CategoryChart;
import org.knowm.xchart.CategoryChartBuilder;
import org.knowm.xchart.ChartEncoder;

/** The results of a comparison as a table and as a plot with one panel for each property. */
record VariantReport(List<VariantResult> results) {
  private static final int WIDTH = 400;
  private static final int HEIGHT = 250;
  private static final int COLUMNS = 4;

  void print(PrintWriter out) {
    Table table = new Table("variant", "message delays", "disk syncs", "messages", "tolerates",
        "commands/s", "latency ms", "pause: member fails", "pause: leader fails");
    for (VariantResult result : results) {
      int accesses = result.costs().accesses();
      table.row(result.variant(), result.costs().messageDelays(), result.costs().forcedLogs(),
          result.costs().messages() + (accesses == 0 ? "" : " + " + accesses + " to disks"),
          result.costs().tolerates(),
          String.format(Locale.ROOT, "%,.0f", result.throughput()),
          String.format(Locale.ROOT, "%.2f", result.p50Micros() / 1_000),
          result.followerPauseMillis() + " ms", result.leaderPauseMillis() + " ms");
    }
    table.print(out);
  }

  void draw(Path file) throws IOException {
    System.setProperty("java.awt.headless", "true");
    Map<String, ToDoubleFunction<VariantResult>> panels = new LinkedHashMap<>();
    panels.put("Message delays of a command", result -> result.costs().messageDelays());
    panels.put("Disk syncs one after the other", result -> result.costs().forcedLogs());
    panels.put("Messages and accesses to disks",
        result -> result.costs().messages() + result.costs().accesses());
    panels.put("Tolerated failures", result -> result.costs().tolerates());
    panels.put("Commands per second", VariantResult::throughput);
    panels.put("Latency of one client (ms)", result -> result.p50Micros() / 1_000);
    panels.put("Pause when a member fails (ms)", VariantResult::followerPauseMillis);
    panels.put("Pause when the leader fails (ms)", VariantResult::leaderPauseMillis);
    int rows = (panels.size() + COLUMNS - 1) / COLUMNS;
    BufferedImage image =
        new BufferedImage(COLUMNS * WIDTH, rows * HEIGHT, BufferedImage.TYPE_INT_RGB);
    Graphics2D canvas = image.createGraphics();
    int index = 0;
    for (Map.Entry<String, ToDoubleFunction<VariantResult>> panel : panels.entrySet()) {
      byte[] png = ChartEncoder.getBytes(chart(panel.getKey(), panel.getValue()), "png");
      canvas.drawImage(ImageIO.read(new ByteArrayInputStream(png)),
          index % COLUMNS * WIDTH, index / COLUMNS * HEIGHT, null);
      index++;
    }
    canvas.dispose();
    ImageIO.write(image, "png", file.toFile());
  }

  private CategoryChart chart(String title, ToDoubleFunction<VariantResult> value) {
    CategoryChart chart =
        new CategoryChartBuilder().width(WIDTH).height(HEIGHT).title(title).build();
    chart.getStyler().setLabelsVisible(true).setXAxisLabelRotation(results.size() > 4 ? 45 : 0)
        .setLegendVisible(false).setChartBackgroundColor(Color.WHITE);
    chart.addSeries(title, results.stream().map(VariantResult::variant).toList(),
        results.stream().map(result -> rounded(value.applyAsDouble(result))).toList());
    return chart;
  }

  private static double rounded(double value) {
    return value >= 100 ? Math.round(value) : Math.round(value * 100) / 100.0;
  }
}
