package io.synod.tools.compare;

import io.synod.server.cli.Table;
import io.synod.tools.report.Numbers;
import io.synod.tools.report.Picture;
import io.synod.tools.report.Series;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** The results of a comparison as a table and as a plot with one panel for each property. */
record VariantReport(List<VariantResult> results) {
  private static final Picture PICTURE = new Picture(Picture.Style.LABELLED_BARS, "", 400, 250);

  void print(PrintWriter out) {
    Table table = new Table("variant", "message delays", "disk syncs", "messages", "tolerates",
        "commands/s", "latency ms", "pause: member fails", "pause: leader fails");
    for (VariantResult result : results) {
      int accesses = result.costs().accesses();
      table.row(result.variant(), result.costs().messageDelays(), result.costs().forcedLogs(),
          result.costs().messages() + (accesses == 0 ? "" : " + " + accesses + " to disks"),
          result.tolerates(), Numbers.whole(result.throughput()),
          String.format(Locale.ROOT, "%.2f", result.p50Micros() / 1_000),
          result.followerPauseMillis() + " ms", result.leaderPauseMillis() + " ms");
    }
    table.print(out);
  }

  void draw(Path file) throws IOException {
    PICTURE.write(file, List.of(
        panel("Message delays of a command", result -> result.costs().messageDelays()),
        panel("Disk syncs one after the other", result -> result.costs().forcedLogs()),
        panel("Messages and accesses to disks",
            result -> result.costs().messages() + result.costs().accesses()),
        panel("Tolerated failures", VariantResult::tolerates),
        panel("Commands per second", VariantResult::throughput),
        panel("Latency of one client (ms)", result -> result.p50Micros() / 1_000),
        panel("Pause when a member fails (ms)", VariantResult::followerPauseMillis),
        panel("Pause when the leader fails (ms)", VariantResult::leaderPauseMillis)), 4);
  }

  private Series panel(String title, ToDoubleFunction<VariantResult> figure) {
    Series series = new Series(title, "", title);
    for (VariantResult result : results) {
      double value = figure.applyAsDouble(result);
      series.add(result.variant(), value >= 100 ? Math.round(value) : Numbers.hundredths(value));
    }
    return series;
  }
}
