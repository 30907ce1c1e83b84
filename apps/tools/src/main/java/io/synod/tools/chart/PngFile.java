package io.synod.tools.chart;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.knowm.xchart.ChartEncoder;
import org.knowm.xchart.internal.chartpart.Chart;

/** Saves a chart on a machine without a screen. */
public final class PngFile {
  private PngFile() {}

  /** Java reads the property when it creates the first chart. Therefore this method creates it. */
  public static void write(Path file, Supplier<? extends Chart<?, ?>> chart) throws IOException {
    System.setProperty("java.awt.headless", "true");
    try (OutputStream out = Files.newOutputStream(file)) {
      ChartEncoder.saveChart(chart.get(), out, "png");
    }
  }
}
